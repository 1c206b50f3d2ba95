package dev.keelson.orchestrator.controller;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusals;
import org.junit.jupiter.api.Test;

/** Tests which failures {@link ControlLoop} retries without a warning. */
final class QuietRetriesTest {
  private static final ObjectKey WEB = new ObjectKey("default", "web");

  @Test
  void a_missing_object_is_reported_from_the_eleventh_failure_on() {
    var missing = Refusals.notFound("apps", "deployments", "web");
    assertTrue(ControlLoop.isStaleCache(WEB, missing, 1));
    assertTrue(ControlLoop.isStaleCache(WEB, missing, 10));
    assertFalse(ControlLoop.isStaleCache(WEB, missing, 11));
  }

  @Test
  void a_missing_object_with_another_name_is_reported_at_once() {
    assertFalse(ControlLoop.isStaleCache(WEB, Refusals.notFound("", "secrets", "token"), 1));
  }

  @Test
  void a_conflict_is_never_reported() {
    assertTrue(ControlLoop.isStaleCache(WEB, Refusals.modified("apps", "deployments", "web"), 100));
  }
}

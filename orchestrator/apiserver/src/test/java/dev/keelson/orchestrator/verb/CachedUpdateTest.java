package dev.keelson.orchestrator.verb;

import static dev.keelson.orchestrator.verb.TestPipelines.object;
import static dev.keelson.orchestrator.verb.TestPipelines.resource;
import static dev.keelson.orchestrator.verb.TestPipelines.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.verb.Change.Desired;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** An update starts with the cached version, and a client cannot tell whether that was outdated. */
final class CachedUpdateTest {
  private final Resource pods = resource("v1", "pods");
  private final TestPipelines bench = new TestPipelines();
  private final ObjectNode first = bench.objects.put(pod("Pending", ""));

  CachedUpdateTest() {
    bench.objects.cache(first);
  }

  private static ObjectNode pod(String phase, String version) {
    return object("{'metadata':{'name':'p','namespace':'default','resourceVersion':'" + version + "'},"
        + "'spec':{'nodeName':'n'},'status':{'phase':'" + phase + "'}}");
  }

  private ObjectNode report(String phase, String version) {
    return bench.change(write(pods, "p", "status"), _ -> new Desired(pod(phase, version), false)).object();
  }

  private ObjectNode stored() {
    return bench.objects.find("default", "p").orElseThrow();
  }

  @Test
  void a_current_version_spares_the_read() {
    var written = report("Running", "1");
    assertEquals(0, bench.objects.reads());
    assertEquals(pod("Running", "2"), written);
    assertEquals(written, stored());
  }

  @Test
  void an_outdated_version_does_not_undo_a_newer_one() {
    var newer = pod("Pending", "");
    newer.withObjectProperty("spec").put("nodeName", "other");
    bench.objects.put(newer);
    report("Running", "");
    assertEquals("other", stored().at("/spec/nodeName").asText());
    assertEquals("Running", stored().at("/status/phase").asText());
  }

  @Test
  void a_client_that_is_ahead_of_the_cache_gets_no_conflict() {
    bench.objects.put(pod("Running", ""));
    assertEquals(pod("Failed", "3"), report("Failed", "2"));
  }

  @Test
  void a_client_that_is_as_far_behind_as_the_cache_gets_a_conflict() {
    bench.objects.put(pod("Running", ""));
    assertEquals(409, assertThrows(Refusal.class, () -> report("Failed", "1")).code());
    assertEquals(409, assertThrows(Refusal.class, () -> report("Pending", "1")).code());
  }

  @Test
  void what_equals_an_outdated_version_is_written() {
    bench.objects.put(pod("Running", ""));
    report("Pending", "");
    assertEquals(pod("Pending", "3"), stored());
  }

  @Test
  void what_equals_the_current_version_is_not_written() {
    assertEquals(first, report("Pending", ""));
    assertEquals(first, stored());
  }

  @Test
  void an_update_that_charges_quota_is_not_tried_on_an_outdated_version() {
    bench.objects.put(pod("Running", ""));
    var seen = new ArrayList<String>();
    assertThrows(Refusal.class, () -> bench.change(write(pods, "p", "resize"), old -> {
      seen.add(old.orElseThrow().at("/status/phase").asText());
      throw Refusals.badRequest("no");
    }));
    assertEquals(List.of("Running"), seen);
  }

  @Test
  void a_deleted_object_does_not_come_back() {
    var _ = bench.objects.remove(first);
    assertEquals(404, assertThrows(Refusal.class, () -> report("Running", "")).code());
    assertEquals(404, assertThrows(Refusal.class, () -> report("Pending", "")).code());
  }

  @Test
  void a_refusal_of_the_current_version_is_not_tried_again() {
    var attempts = new AtomicInteger();
    assertThrows(Refusal.class, () -> bench.change(write(pods, "p", ""), _ -> {
      attempts.incrementAndGet();
      throw Refusals.badRequest("no");
    }));
    assertEquals(1, attempts.get());
  }
}

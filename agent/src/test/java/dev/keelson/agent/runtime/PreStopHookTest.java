package dev.keelson.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class PreStopHookTest {
  private final PreStopHook hook = new PreStopHook();
  private final CountDownLatch finished = new CountDownLatch(1);

  @Test
  void only_the_first_stop_runs_the_hook() {
    assertEquals(new PreStopHook.Pending(), hook.claim());
    assertFalse(hook.claimEarly(finished));
    assertEquals(new PreStopHook.Claimed(), hook.claim());
  }

  @Test
  void every_stop_waits_for_a_hook_that_began_early() {
    assertTrue(hook.claimEarly(finished));
    assertFalse(hook.claimEarly(new CountDownLatch(1)));
    assertEquals(new PreStopHook.Early(finished), hook.claim());
    assertEquals(new PreStopHook.Early(finished), hook.claim());
  }
}

package dev.keelson.agent.pod.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.probe.ProbeResult.Verdict;
import dev.keelson.agent.pod.probe.wire.TestServers;
import dev.keelson.agent.pod.spec.RunSpec;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ThreadProbeLoopTest {
  /** Never reached unless something is broken. */
  private static final int MINUTES_MAX = 5;

  private static <T> T await(CompletableFuture<T> event) throws Exception {
    return event.get(MINUTES_MAX, TimeUnit.MINUTES);
  }

  @Test
  void answers_are_heard_on_the_owners_thread() throws Exception {
    try (var drive = new ThreadProbeLoop(() -> Instant.EPOCH)) {
      var received = new CompletableFuture<String>();
      drive.execute(() -> ProbeResult.SUCCESS,
          answer -> received.complete(answer.verdict() + " " + Thread.currentThread().getName()));
      assertEquals("SUCCESS probes", await(received));
    }
  }

  @Test
  void a_question_that_breaks_is_answered_all_the_same() throws Exception {
    try (var drive = new ThreadProbeLoop(() -> Instant.EPOCH)) {
      var received = new CompletableFuture<ProbeResult>();
      drive.execute(() -> {
        throw new IllegalStateException("broken");
      }, received::complete);
      assertEquals(new ProbeResult(Verdict.UNKNOWN, "java.lang.IllegalStateException: broken"), await(received));
    }
  }

  @Test
  void who_waits_in_vain_is_interrupted() throws Exception {
    try (var drive = new ThreadProbeLoop(() -> Instant.EPOCH)) {
      var interrupted = new CompletableFuture<Boolean>();
      var asked = new CompletableFuture<Boolean>();
      var pending = drive.execute(() -> {
        asked.complete(true);
        try {
          new CountDownLatch(1).await();
        } finally {
          interrupted.complete(true);
        }
        return ProbeResult.SUCCESS;
      }, _ -> { });
      await(asked);
      pending.cancel();
      await(interrupted);
    }
  }

  @Test
  void a_probe_that_hangs_holds_up_nobody() throws Exception {
    var hanging = new CountDownLatch(1);
    ContainerExec commands = (container, _, _) -> {
      if (container.equals("hangs")) {
        hanging.await();
      }
      return new ContainerExec.Result(0, "");
    };
    try (var prober = Prober.start(commands, () -> Instant.EPOCH, new Random(1))) {
      var received = new CompletableFuture<Signal>();
      var pod = Pod.of(TestServers.json(
          "{'spec': {'containers': [{'name': 'c', 'readinessProbe': {'exec': {'command': ['x']}}}]}}"));
      var container = RunSpec.of(pod).containers().getFirst();
      prober.startProbing(pod, container, "hangs", TestServers.HOST, Instant.EPOCH, _ -> { }, (_, _) -> { });
      prober.startProbing(pod, container, "answers", TestServers.HOST, Instant.EPOCH, received::complete,
          (_, _) -> { });
      assertEquals(new Signal.Probed("c", true), await(received));
    } finally {
      hanging.countDown();
    }
  }
}

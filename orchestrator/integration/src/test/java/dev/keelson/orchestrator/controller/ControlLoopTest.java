package dev.keelson.orchestrator.controller;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.object.ObjectKey;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ControlLoopTest {
  private static final long LONG_SECONDS = 60;

  @TempDir
  private Path directory;

  /** Watches pods, though it need not know all of them. */
  private record Hasty(CountDownLatch begun) implements Controller {
    @Override
    public String name() {
      return "hasty";
    }

    @Override
    public Optional<Duration> syncTimeout() {
      return Optional.of(Duration.ofMillis(10));
    }

    @Override
    public void watch(Sources sources) {
      sources.onEach(ResourceTypes.PODS);
      sources.enqueue(ObjectKey.of("anything"));
    }

    @Override
    public Outcome reconcile(ObjectKey key) {
      begun.countDown();
      return Outcome.SETTLED;
    }
  }

  @Test
  void who_need_not_know_everything_begins_though_something_cannot_be_listed() throws InterruptedException {
    try (var api = LiveApi.start(directory);
        var informers = new InformerPool(api.user("who may list nothing"), new SplittableRandom(1)).open()) {
      var begun = new CountDownLatch(1);
      var loop = ControlLoop.start(new Hasty(begun), informers, Clock.systemUTC(), new WorkMetrics());
      try {
        assertTrue(begun.await(LONG_SECONDS, TimeUnit.SECONDS));
      } finally {
        loop.close();
      }
    }
  }
}

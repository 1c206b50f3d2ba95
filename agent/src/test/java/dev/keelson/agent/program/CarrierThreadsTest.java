package dev.keelson.agent.program;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.systemd.Watchdog;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;

final class CarrierThreadsTest {
  @Test
  void more_endless_computations_than_processors_do_not_stop_the_watchdog() throws InterruptedException {
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    int usual = scheduler.getParallelism();
    var over = new AtomicBoolean();
    try (var watchdog = Watchdog.start(Optional.empty(), () -> { })) {
      CarrierThreads.growOnDemand();
      for (int i = 0; i < usual + 2; i++) {
        var computing = new CountDownLatch(1);
        Thread.startVirtualThread(() -> {
          computing.countDown();
          while (!over.get()) {
            Thread.onSpinWait();
          }
        });
        assertTrue(computing.await(1, TimeUnit.MINUTES));
      }
      assertTrue(watchdog.responds(Duration.ofMinutes(1)));
    } finally {
      over.set(true);
      scheduler.setParallelism(usual);
    }
  }
}

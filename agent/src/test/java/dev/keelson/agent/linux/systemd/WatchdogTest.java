package dev.keelson.agent.linux.systemd;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class WatchdogTest {
  @Test
  void messages_stop_while_the_agent_hangs_and_resume_when_it_was_only_slow() throws Exception {
    var messages = new Semaphore(0);
    var entered = new CompletableFuture<Void>();
    var released = new CompletableFuture<Void>();
    try (var watchdog = Watchdog.start(Optional.of(Duration.ofMillis(40)), messages::release)) {
      assertTrue(messages.tryAcquire(3, 60, TimeUnit.SECONDS));
      watchdog.setCheck(() -> {
        entered.complete(null);
        released.join();
      });
      entered.get(60, TimeUnit.SECONDS);
      messages.drainPermits();
      assertFalse(watchdog.responds(Duration.ofMillis(200)));
      assertFalse(messages.tryAcquire());
      released.complete(null);
      assertTrue(messages.tryAcquire(3, 60, TimeUnit.SECONDS));
      assertTrue(watchdog.responds(Duration.ofSeconds(60)));
    }
  }
}

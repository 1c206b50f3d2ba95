package dev.keelson.agent.program;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class StopStepTest {
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void a_step_that_hangs_does_not_prevent_the_next() throws InterruptedException {
    var hanging = new Semaphore(0);
    var closed = new AtomicBoolean();
    StopStep.run("hanging", Duration.ofMillis(10), hanging::acquireUninterruptibly);
    StopStep.run("closing", Duration.ofHours(1), () -> closed.set(true));
    hanging.release();
    assertTrue(closed.get());
  }
}

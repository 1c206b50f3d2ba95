package dev.keelson.etcdctl.v3.check;

import dev.keelson.base.GoDuration;
import dev.keelson.base.worker.Wait;
import dev.keelson.etcdctl.terminal.Terminal;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/** A progress line with the remaining time. */
final class Progress {
  private static final Duration REFRESH_INTERVAL = Duration.ofMillis(200);

  private final Terminal terminal;
  private final int total;

  Progress(Terminal terminal, int total) {
    this.terminal = terminal;
    this.total = total;
  }

  /** Updates the line until the counter reaches the total. */
  void follow(AtomicInteger done) throws InterruptedException {
    var time = terminal.time();
    long beginNanos = time.monotonicNanos();
    var polls = Wait.forever().every(REFRESH_INTERVAL).on(time).start();
    for (int now = done.get(); now < total; now = done.get()) {
      long seconds = (time.monotonicNanos() - beginNanos) / Math.max(1, now) * (total - now) / 1_000_000_000;
      show(now, now == 0 || seconds == 0 ? "" : "%02dm%02ds".formatted(seconds / 60, seconds % 60));
      polls.awaitNext();
    }
    show(total, GoDuration.format(Duration.ofSeconds((time.monotonicNanos() - beginNanos) / 1_000_000_000)));
    terminal.out().println("");
  }

  private void show(int now, String rest) {
    terminal.out().print("\r " + now + " / " + total + "  " + String.format(Locale.ROOT, "%6.2f%%", now * 100.0 / total)
        + (rest.isEmpty() ? "" : " " + rest));
    terminal.out().flush();
  }
}

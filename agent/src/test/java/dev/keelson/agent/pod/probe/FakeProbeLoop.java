package dev.keelson.agent.pod.probe;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** Time that the test moves; answers take as long as it says. */
final class FakeProbeLoop implements ProbeLoop {
  static final Instant START = Instant.parse("2026-11-21T22:00:00Z");

  private final PriorityQueue<Entry> entries =
      new PriorityQueue<>(Comparator.comparing(Entry::at).thenComparingInt(Entry::order));
  Duration answerTime = Duration.ZERO;
  private Instant now = START;
  private int ordered;

  private record Entry(Instant at, int order, Runnable task) {}

  @Override
  public Instant now() {
    return now;
  }

  @Override
  public void post(Runnable task) {
    after(Duration.ZERO, task);
  }

  @Override
  public Pending after(Duration delay, Runnable task) {
    var entry = new Entry(delay.isNegative() ? now : now.plus(delay), ordered++, task);
    entries.add(entry);
    return () -> entries.remove(entry);
  }

  @Override
  public Pending execute(ProbeHandler handler, Consumer<ProbeResult> onResult) {
    return after(answerTime, () -> {
      try {
        onResult.accept(handler.execute());
      } catch (InterruptedException impossible) {
        throw new IllegalStateException(impossible);
      }
    });
  }

  void advance(Duration time) {
    var end = now.plus(time);
    for (var next = entries.peek(); next != null && !next.at().isAfter(end); next = entries.peek()) {
      entries.remove();
      now = next.at().isAfter(now) ? next.at() : now;
      next.task().run();
    }
    now = end;
  }

  /** Somebody corrects the clock; nothing that waits for its turn waits longer. */
  void setBack(Duration time) {
    var waiting = List.copyOf(entries);
    entries.clear();
    waiting.forEach(each -> entries.add(new Entry(each.at().minus(time), each.order(), each.task())));
    now = now.minus(time);
  }

  boolean isIdle() {
    return entries.isEmpty();
  }

  @Override
  public void close() {
    entries.clear();
  }
}

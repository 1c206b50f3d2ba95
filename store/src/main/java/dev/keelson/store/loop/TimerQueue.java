package dev.keelson.store.loop;

import java.util.Comparator;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Tasks ordered by their time, and then by insertion. Only the loop that owns it uses it. */
public final class TimerQueue {
  private record Entry(long atNanos, long order, Runnable task) {}

  private final TreeSet<Entry> entries = new TreeSet<>(
      Comparator.<Entry>comparingLong(Entry::atNanos).thenComparingLong(Entry::order));
  private long nextOrder;

  public Loop.Timer add(long atNanos, Runnable task) {
    var entry = new Entry(atNanos, nextOrder++, task);
    entries.add(entry);
    return () -> entries.remove(entry);
  }

  /** Returns when the first task is due; empty when none waits. */
  public OptionalLong nextNanos() {
    return entries.isEmpty() ? OptionalLong.empty() : OptionalLong.of(entries.first().atNanos());
  }

  /** Runs the due tasks, earliest first. Tasks added meanwhile wait for the next call. */
  public void runDue(long nowNanos, Consumer<Runnable> runner) {
    long ordersBefore = nextOrder;
    while (!entries.isEmpty() && entries.first().atNanos() <= nowNanos && entries.first().order() < ordersBefore) {
      runner.accept(entries.removeFirst().task());
    }
  }
}

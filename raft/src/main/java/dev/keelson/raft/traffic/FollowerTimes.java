package dev.keelson.raft.traffic;

import dev.keelson.raft.AppendStats;
import java.util.ArrayDeque;
import java.util.Deque;

/** Measures how fast one follower responds. Thread-safe. */
final class FollowerTimes {
  /** The most requests tracked; older ones count as failed. Far fewer can be in flight to one follower. */
  private static final int UNANSWERED_MAX = 1_024;

  private final Deque<Request> unanswered = new ArrayDeque<>();
  private long succeeded;
  private long failed;
  private double current;
  private double average;
  private double averageSquare;
  private double minimum;
  private double maximum;

  private record Request(long number, long atNanos) {}

  synchronized void sent(long number, long nowNanos) {
    unanswered.addLast(new Request(number, nowNanos));
    if (unanswered.size() > UNANSWERED_MAX) {
      unanswered.removeFirst();
      failed++;
    }
  }

  /** Records a response. Responses arrive in order, so earlier requests without one have failed. */
  synchronized void responded(long number, boolean success, long nowNanos) {
    while (!unanswered.isEmpty() && unanswered.getFirst().number() < number) {
      unanswered.removeFirst();
      failed++;
    }
    if (!unanswered.isEmpty() && unanswered.getFirst().number() == number) {
      long sentNanos = unanswered.removeFirst().atNanos();
      if (success) {
        succeed((nowNanos - sentNanos) / 1e6);
      } else {
        failed++;
      }
    }
  }

  private void succeed(double millis) {
    current = millis;
    minimum = succeeded == 0 ? millis : Math.min(minimum, millis);
    maximum = Math.max(maximum, millis);
    double total = succeeded * average + millis;
    double totalSquare = succeeded * averageSquare + millis * millis;
    succeeded++;
    average = total / succeeded;
    averageSquare = totalSquare / succeeded;
  }

  synchronized AppendStats.Follower stats() {
    double variance = Math.max(0, averageSquare - average * average);
    return new AppendStats.Follower(succeeded, failed, current, average, Math.sqrt(variance), minimum, maximum);
  }
}

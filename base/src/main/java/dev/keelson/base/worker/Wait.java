package dev.keelson.base.worker;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.time.Time;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Polls on the calling thread until something is true, as in {@code Wait.atMost(limit).every(pause).until(check)}. The
 * first attempt is at once, and the last at the deadline. Immutable; each call starts its own deadline.
 */
public record Wait(Duration limit, Backoff pauses, Time clock) {
  private static final Duration DEFAULT_PAUSE = Duration.ofMillis(100);

  public static Wait atMost(Duration limit) {
    return new Wait(limit, new Backoff(DEFAULT_PAUSE, DEFAULT_PAUSE), SystemTime.CLOCK);
  }

  /** Waits until the thread is interrupted. */
  public static Wait forever() {
    return atMost(ChronoUnit.FOREVER.getDuration());
  }

  public Wait every(Duration pause) {
    return backingOff(new Backoff(pause, pause));
  }

  public Wait backingOff(Backoff pauses) {
    return new Wait(limit, pauses, clock);
  }

  /** Measures and pauses with this clock, which a test can replace with one that does not block. */
  public Wait on(Time clock) {
    return new Wait(limit, pauses, clock);
  }

  /** Returns whether the check became true in time. */
  public <E extends Exception> boolean until(Call<Boolean, E> check) throws E, InterruptedException {
    return this.<Boolean, E>untilPresent(() -> check.run() ? Optional.of(true) : Optional.empty()).isPresent();
  }

  /** Returns the first result that is present, or nothing at the deadline. */
  public <T, E extends Exception> Optional<T> untilPresent(Call<Optional<T>, E> lookup) throws E, InterruptedException {
    long begin = clock.monotonicNanos();
    for (int failures = 1; ; failures++) {
      var result = lookup.run();
      if (result.isPresent() || !pause(begin, failures)) {
        return result;
      }
    }
  }

  /** Repeats a call while it throws an exception that {@code isTransient} accepts. Throws the last at the deadline. */
  public <T extends @Nullable Object, E extends Exception> T retrying(Predicate<Exception> isTransient, Call<T, E> call)
      throws E, InterruptedException {
    long begin = clock.monotonicNanos();
    for (int failures = 1; ; failures++) {
      try {
        return call.run();
      } catch (Exception failed) {
        if (failed instanceof InterruptedException || !isTransient.test(failed) || !pause(begin, failures)) {
          throw failed;
        }
      }
    }
  }

  /** Returns false, without a pause, if the deadline has passed. */
  private boolean pause(long begin, int failures) throws InterruptedException {
    var left = limit.minusNanos(clock.monotonicNanos() - begin);
    if (!left.isPositive()) {
      return false;
    }
    var pause = pauses.after(failures);
    clock.pause(pause.compareTo(left) < 0 ? pause : left);
    return true;
  }
}

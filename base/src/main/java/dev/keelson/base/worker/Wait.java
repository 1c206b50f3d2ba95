package dev.keelson.base.worker;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.time.Time;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Polls on the calling thread until something is true, as in {@code Wait.atMost(limit).every(pause).until(check)}. The
 * first attempt is at once, and the last at the deadline. Immutable; each call starts its own deadline.
 *
 * @param pauses gives the pause after a number of failed attempts
 */
public record Wait(Duration limit, int attemptsMax, IntFunction<Duration> pauses, Time clock) {
  private static final Duration DEFAULT_PAUSE = Duration.ofMillis(100);
  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();
  private static final int UNLIMITED = -1;

  public static Wait atMost(Duration limit) {
    return new Wait(limit, UNLIMITED, _ -> DEFAULT_PAUSE, SystemTime.CLOCK);
  }

  /** Gives up after this many attempts, however long they take. */
  public static Wait forAttempts(int attemptsMax) {
    return new Wait(FOREVER, attemptsMax, _ -> DEFAULT_PAUSE, SystemTime.CLOCK);
  }

  /** Makes one attempt before each of these pauses, and one after the last. */
  public static Wait withPauses(List<Duration> pauses) {
    return new Wait(FOREVER, pauses.size() + 1, failures -> pauses.get(failures - 1), SystemTime.CLOCK);
  }

  /** Waits until the thread is interrupted. */
  public static Wait forever() {
    return atMost(FOREVER);
  }

  public Wait every(Duration pause) {
    return backingOff(new Backoff(pause, pause));
  }

  public Wait backingOff(Backoff backoff) {
    return new Wait(limit, attemptsMax, backoff::after, clock);
  }

  /** Measures and pauses with this clock, which a test can replace with one that does not block. */
  public Wait on(Time clock) {
    return new Wait(limit, attemptsMax, pauses, clock);
  }

  /** Starts the deadline, for a loop that keeps state between its attempts. */
  public Attempts start() {
    return new Attempts();
  }

  /** Returns whether the check became true in time. */
  public <E extends Exception> boolean until(Call<Boolean, E> check) throws E, InterruptedException {
    return this.<Boolean, E>untilPresent(() -> check.run() ? Optional.of(true) : Optional.empty()).isPresent();
  }

  /** Returns the first result that is present, or nothing at the deadline. */
  public <T, E extends Exception> Optional<T> untilPresent(Call<Optional<T>, E> lookup) throws E, InterruptedException {
    var attempts = start();
    while (true) {
      var result = lookup.run();
      if (result.isPresent() || !attempts.awaitNext()) {
        return result;
      }
    }
  }

  /** Repeats a call while it throws an exception that {@code isTransient} accepts. Throws the last at the deadline. */
  public <T extends @Nullable Object, E extends Exception> T retrying(Predicate<Exception> isTransient, Call<T, E> call)
      throws E, InterruptedException {
    var attempts = start();
    while (true) {
      try {
        return call.run();
      } catch (Exception failed) {
        if (failed instanceof InterruptedException || !isTransient.test(failed) || !attempts.awaitNext()) {
          throw failed;
        }
      }
    }
  }

  /** Counts the attempts of one wait, and pauses between them. For one thread. */
  public final class Attempts {
    private final long begin = clock.monotonicNanos();
    private int failures;

    private Attempts() {}

    /** Returns how many attempts came before the current one. */
    public int failures() {
      return failures;
    }

    /** Pauses before the next attempt. Returns false, without a pause, if the current one was the last. */
    public boolean awaitNext() throws InterruptedException {
      var left = limit.minusNanos(clock.monotonicNanos() - begin);
      if (!left.isPositive() || failures + 1 == attemptsMax) {
        return false;
      }
      var pause = pauses.apply(++failures);
      clock.pause(pause.compareTo(left) < 0 ? pause : left);
      return true;
    }
  }
}

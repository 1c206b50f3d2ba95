package dev.keelson.etcdctl.time;

import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Call;
import dev.keelson.base.worker.Wait;
import java.time.Duration;

/** Repeats work on the calling thread. etcdctl has no logging library, which a {@code Worker} needs. */
public final class Periodic {
  private Periodic() {}

  /** Pauses before each round, and continues for as long as the round returns true. */
  public static <E extends Exception> void run(Duration period, Time time, Call<Boolean, E> round)
      throws E, InterruptedException {
    var rounds = Wait.forever().every(period).on(time).start();
    do {
      rounds.awaitNext();
    } while (round.run());
  }
}

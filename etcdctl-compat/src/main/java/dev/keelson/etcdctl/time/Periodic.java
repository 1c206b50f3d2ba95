package dev.keelson.etcdctl.time;

import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Call;
import java.time.Duration;

/** Repeats work on the calling thread. etcdctl cannot use a {@code Worker}, which needs a logging library. */
public final class Periodic {
  private Periodic() {}

  /** Pauses before each round, and continues for as long as the round returns true. */
  public static <E extends Exception> void run(Duration period, Time time, Call<Boolean, E> round)
      throws E, InterruptedException {
    do {
      time.pause(period);
    } while (round.run());
  }
}

package dev.keelson.base.time;

/** The wall clock. It may jump, so it is only for times that people or other machines read. */
@FunctionalInterface
public interface WallTime {
  /** Returns the nanoseconds since the Unix epoch. */
  long unixNanos();
}

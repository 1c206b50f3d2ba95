package dev.keelson.base.time;

/** The wall clock. It may jump, so it is only for times that people or other machines read. */
@FunctionalInterface
public interface WallTime {
  /** Since 1970, in UTC. */
  long unixNanos();
}

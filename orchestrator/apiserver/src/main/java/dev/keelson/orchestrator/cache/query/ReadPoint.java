package dev.keelson.orchestrator.cache.query;

/** The revision at which a client wants to read. */
public sealed interface ReadPoint {
  /** Everything that was acknowledged before the call ({@code resourceVersion} unset). */
  record Latest() implements ReadPoint {}

  /** The cached state, however old ({@code resourceVersion=0}). */
  record Any() implements ReadPoint {}

  record NotBefore(long revision) implements ReadPoint {}

  record Exactly(long revision) implements ReadPoint {}
}

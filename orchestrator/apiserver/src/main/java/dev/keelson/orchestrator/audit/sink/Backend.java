package dev.keelson.orchestrator.audit.sink;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Stores audit events. Only the worker of its {@link Sink} calls {@code send} and {@code close}. */
public interface Backend extends Closeable {
  /** Returns the value of the label {@code plugin} in the error metric. */
  String name();

  /** Serializes an event. Must be thread-safe, because request threads call it. */
  byte[] encode(JsonNode event);

  void send(List<byte[]> events) throws IOException;

  /** Returns the delay before a batch that has failed {@code failures} times is sent again; empty to drop it. */
  default Optional<Duration> retryAfter(IOException failure, int failures) {
    return Optional.empty();
  }
}

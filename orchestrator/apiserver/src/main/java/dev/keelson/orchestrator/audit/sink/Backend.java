package dev.keelson.orchestrator.audit.sink;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Stores audit events. Only the worker of its {@link Sink} sends and closes. */
public interface Backend extends Closeable {
  /** Returns the value of the label {@code plugin} in the error metric. */
  String name();

  /** Serializes an event. Must be thread-safe, because request threads call it. */
  byte[] encode(JsonNode event);

  void send(List<byte[]> events) throws IOException;

  /**
   * Returns the delay before a batch is sent again; empty if it is dropped.
   *
   * @param failures how often this batch has failed
   */
  default Optional<Duration> retryAfter(IOException failure, int failures) {
    return Optional.empty();
  }
}

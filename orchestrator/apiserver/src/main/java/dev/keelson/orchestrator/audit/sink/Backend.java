package dev.keelson.orchestrator.audit.sink;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Stores audit events. One thread sends and closes. */
public interface Backend extends Closeable {
  /** The label {@code plugin} of its errors. */
  String name();

  /** Any thread. */
  byte[] encode(JsonNode event);

  void send(List<byte[]> events) throws IOException;

  /**
   * The delay before a batch is sent again; empty if it is dropped.
   *
   * @param failures of this batch so far
   */
  default Optional<Duration> retryAfter(IOException failure, int failures) {
    return Optional.empty();
  }
}

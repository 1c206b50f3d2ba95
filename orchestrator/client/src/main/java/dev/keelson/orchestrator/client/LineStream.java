package dev.keelson.orchestrator.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Causes;
import dev.keelson.orchestrator.codec.ManagedFieldsStripper;
import dev.keelson.orchestrator.types.meta.v1.Status;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Reads the events of a watch: one line of JSON for each. */
final class LineStream implements ChangeStream {
  private final InputStream bytes;
  private final LineSplitter lines;
  private final ObjectReader reader;
  private volatile boolean closed;

  LineStream(InputStream bytes, ObjectReader reader) {
    this.bytes = bytes;
    this.lines = new LineSplitter(bytes);
    this.reader = reader;
  }

  @Override
  public Optional<ChangeEvent> next() {
    try {
      if (!lines.next() || closed) {
        return Optional.empty();
      }
      var line = ManagedFieldsStripper.stripEvent(lines.buffer(), lines.start(), lines.length());
      return Optional.of(event(FrozenTrees.parse(line)));
    } catch (IOException | IllegalArgumentException broken) {
      if (closed) {
        return Optional.empty();
      }
      throw new Unreachable("watch failed: " + Causes.describeConnectionError(broken), broken);
    }
  }

  private static ChangeEvent event(JsonNode line) throws IOException {
    var type = line.path("type").asText();
    if (!(line.path("object") instanceof ObjectNode object)) {
      throw new IOException("watch event has no object: " + line);
    }
    return switch (type) {
      case "ADDED" -> new ChangeEvent(ChangeEvent.Type.ADDED, object);
      case "MODIFIED" -> new ChangeEvent(ChangeEvent.Type.MODIFIED, object);
      case "DELETED" -> new ChangeEvent(ChangeEvent.Type.DELETED, object);
      case "BOOKMARK" -> new ChangeEvent(ChangeEvent.Type.BOOKMARK, object);
      case "ERROR" -> throw StatusReader.read(Status.of(object).code(), Status.of(object));
      default -> throw new IOException("unknown watch event type: " + type);
    };
  }

  /** Reads the whole body as a Status, for a watch request that failed. */
  Status readStatus() {
    try {
      return Status.of(reader.readTree(bytes));
    } catch (IOException broken) {
      return Status.ABSENT;
    }
  }

  @Override
  public void close() {
    closed = true;
    try {
      bytes.close();
    } catch (IOException _) {
      // It is broken already, and is no longer read.
    }
  }
}

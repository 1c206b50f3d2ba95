package dev.keelson.orchestrator.audit.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.Causes;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.types.audit.v1.Event;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;

/** Writes a line for each event. */
public final class LogBackend implements Backend {
  private final LogSettings settings;
  private final Output output;

  /** The destination of the lines: a file or standard output. */
  interface Output {
    void write(List<byte[]> lines) throws IOException;

    default void close() throws IOException {}

    static byte[] join(List<byte[]> lines) {
      var joined = new ByteArrayOutputStream(lines.stream().mapToInt(line -> line.length + 1).sum());
      for (var line : lines) {
        joined.writeBytes(line);
        joined.write('\n');
      }
      return joined.toByteArray();
    }
  }

  private LogBackend(LogSettings settings, Output output) {
    this.settings = settings;
    this.output = output;
  }

  /** Opens the log, and fails if it cannot be written. */
  public static LogBackend open(LogSettings settings, InstantSource clock) throws IOException {
    var path = settings.path();
    if (settings.isStandardOutput()) {
      var out = new FileOutputStream(FileDescriptor.out);
      return new LogBackend(settings, lines -> out.write(Output.join(lines)));
    }
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      throw new IOException("--audit-log-path=" + path + " is not a regular file: give the name of a file, or - for"
          + " standard output");
    }
    try {
      return new LogBackend(settings, RotatingFile.open(settings, clock));
    } catch (IOException refused) {
      throw new IOException("cannot write the audit log: " + Causes.of(refused) + "; check --audit-log-path");
    }
  }

  @Override
  public String name() {
    return "log";
  }

  @Override
  public byte[] encode(JsonNode event) {
    return settings.legacy() ? LegacyFormat.line(Event.of(event)).getBytes(UTF_8) : JsonText.compact(event);
  }

  @Override
  public void send(List<byte[]> events) throws IOException {
    output.write(events);
  }

  @Override
  public void close() throws IOException {
    output.close();
  }
}

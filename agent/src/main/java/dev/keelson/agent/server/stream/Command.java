package dev.keelson.agent.server.stream;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Runs a command through the runtime's streaming server, and collects its output. */
public final class Command {
  private static final int OUTPUT_BYTES_MAX = 16 << 20;

  private Command() {}

  /**
   * The result of a command.
   *
   * @param output standard output and standard error, interleaved
   * @param status a metav1.Status, as JSON
   */
  public record Result(String output, String status) {}

  /** Connects to the exec URL {@code place}, and returns when the command has exited. */
  public static Result run(URI place) throws IOException {
    try (var line = RuntimeConnection.open(place)) {
      var head = line.ask("POST", StreamProxy.upgradeHeaders("v4.channel.k8s.io"));
      if (!head.isUpgrade()) {
        throw new IOException(new String(line.error(head), StandardCharsets.UTF_8).strip());
      }
      var streams = new SpdyStreams(line.input(), line.output());
      int error = streams.begin("error");
      streams.begin("stdout");
      streams.begin("stderr");
      var output = new ByteArrayOutputStream();
      var status = new ByteArrayOutputStream();
      for (var data = streams.next(); data.isPresent(); data = streams.next()) {
        (data.get().stream == error ? status : output).writeBytes(data.get().bytes);
        if (output.size() > OUTPUT_BYTES_MAX) {
          throw new IOException("the command's output exceeds " + OUTPUT_BYTES_MAX + " bytes");
        }
      }
      streams.close();
      return new Result(output.toString(StandardCharsets.UTF_8), status.toString(StandardCharsets.UTF_8));
    }
  }
}

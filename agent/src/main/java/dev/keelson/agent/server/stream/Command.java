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

  /** Connects to the exec URL {@code url}, and returns when the command has exited. */
  public static Result run(URI url) throws IOException {
    try (var runtime = RuntimeConnection.open(url)) {
      var head = runtime.sendRequest("POST", StreamProxy.upgradeHeaders("v4.channel.k8s.io"));
      if (!head.isUpgrade()) {
        throw new IOException(new String(runtime.errorBody(head), StandardCharsets.UTF_8).strip());
      }
      var streams = new SpdyStreams(runtime.input(), runtime.output());
      int error = streams.openStream("error");
      streams.openStream("stdout");
      streams.openStream("stderr");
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

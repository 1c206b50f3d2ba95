package dev.keelson.agent.runtime.container;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Reads the last lines of a container's log, without the runtime's prefixes. */
final class LogTail {
  /** The limits of a termination message that is taken from the log (the same as kubelet's). */
  private static final int LINES_MAX = 80;

  private static final int BYTES_MAX = 2_048;

  /** Each line starts with a timestamp, the stream and a tag. */
  private static final int PREFIX_FIELDS = 3;

  private LogTail() {}

  static String read(Path log) {
    try (var file = Files.newByteChannel(log, StandardOpenOption.READ)) {
      long from = Math.max(0, file.size() - 2 * BYTES_MAX);
      var buffer = ByteBuffer.allocate((int) (file.size() - from));
      file.position(from);
      while (buffer.hasRemaining() && file.read(buffer) >= 0) { }
      var lines = Arrays.asList(new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8).split("\n"));
      return last(from == 0 ? lines : lines.subList(1, lines.size()));
    } catch (IOException absent) {
      return "";
    }
  }

  private static String last(List<String> lines) {
    var text = lines.subList(Math.max(0, lines.size() - LINES_MAX), lines.size()).stream()
        .map(LogTail::content).collect(Collectors.joining("\n"));
    return text.length() <= BYTES_MAX ? text : text.substring(text.length() - BYTES_MAX);
  }

  private static String content(String line) {
    var words = line.split(" ", PREFIX_FIELDS + 1);
    return words.length > PREFIX_FIELDS ? words[PREFIX_FIELDS] : "";
  }
}

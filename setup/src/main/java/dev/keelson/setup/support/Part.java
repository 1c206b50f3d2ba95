package dev.keelson.setup.support;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;

/**
 * One file of a bundle.
 *
 * @param content produces the text, not yet redacted; the message of its exception says why the file is missing
 */
record Part(String name, Callable<String> content) {
  /** The size limit of each file, before compression. */
  static final int SIZE_MAX = 8 << 20;
  static final String TRUNCATION_NOTE = "[cut at " + (SIZE_MAX >> 20) + " MiB]\n";

  static Part missing(String name, String reason) {
    return new Part(name, () -> {
      throw new IOException(reason);
    });
  }

  /** The start of a stream, up to the limit. It is cut between lines, since half a secret would not be recognized. */
  static String head(InputStream stream) throws IOException {
    try (stream) {
      var text = new String(stream.readNBytes(SIZE_MAX), StandardCharsets.UTF_8);
      return stream.read() < 0 ? text : text.substring(0, text.lastIndexOf('\n') + 1) + TRUNCATION_NOTE;
    }
  }
}

package dev.keelson.etcdctl.terminal;

import dev.keelson.base.Octets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Reads the lines of an input. Text after the last line break is ignored. Only the main thread uses it. */
public final class Lines {
  private final InputStream in;

  /** Reads no byte beyond a line, so that others can read the rest. Long inputs need a buffer. */
  public Lines(InputStream in) {
    this.in = in;
  }

  /** Returns the next line without its line break, or empty at the end of the input. */
  public Optional<String> next() {
    var line = new ByteArrayOutputStream();
    try {
      for (var octet = in.read(); octet >= 0; octet = in.read()) {
        if (octet == '\n') {
          return Optional.of(Octets.text(line.toByteArray()));
        }
        line.write(octet);
      }
      return Optional.empty();
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }
}

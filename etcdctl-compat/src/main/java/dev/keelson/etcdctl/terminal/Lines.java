package dev.keelson.etcdctl.terminal;

import dev.keelson.base.Octets;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Reads the lines of an input. Text after the last line break is ignored. */
public final class Lines {
  private final InputStream in;

  public Lines(InputStream in) {
    this.in = new BufferedInputStream(in);
  }

  /** Without its end; nothing when there are no more. */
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

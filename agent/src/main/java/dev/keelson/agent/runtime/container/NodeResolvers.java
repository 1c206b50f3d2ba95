package dev.keelson.agent.runtime.container;

import dev.keelson.gotext.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the node's {@code resolv.conf}, as far as pods can use it. */
final class NodeResolvers {
  private static final Path USUAL = Path.of("/etc/resolv.conf");

  /** The file in which systemd-resolved lists its own DNS servers. */
  private static final Path BEHIND = Path.of("/run/systemd/resolve/resolv.conf");

  private NodeResolvers() {}

  static String text() throws IOException {
    return text(USUAL, BEHIND);
  }

  /** A name server on a loopback address answers the node alone, so pods ask those behind it. */
  static String text(Path usual, Path behind) throws IOException {
    var text = TextFile.textIfExists(usual);
    boolean alone = text.lines().anyMatch(line -> line.strip().matches("nameserver\\s+127\\..*"));
    return alone && Files.exists(behind) ? TextFile.textIfExists(behind) : text;
  }
}

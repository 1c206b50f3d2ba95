package dev.keelson.base;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the host name as Go does. {@code InetAddress.getLocalHost} fails if the name does not resolve. */
public final class HostName {
  private HostName() {}

  public static String read() throws IOException {
    return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst().strip();
  }
}

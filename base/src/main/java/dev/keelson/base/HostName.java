package dev.keelson.base;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** This machine's name, as Go reads it. Java's own way fails on a machine whose name does not resolve. */
public final class HostName {
  private HostName() {}

  public static String read() throws IOException {
    return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst().strip();
  }
}

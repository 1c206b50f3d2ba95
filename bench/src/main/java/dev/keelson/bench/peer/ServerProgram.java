package dev.keelson.bench.peer;

import java.nio.file.Files;
import java.nio.file.Path;

/** A server program, with its name in tables and messages. */
public record ServerProgram(String name, Path program) {
  /** @throws IllegalArgumentException with a remedy, when the program is not there */
  public ServerProgram {
    if (!Files.isExecutable(program)) {
      throw new IllegalArgumentException(name + ": " + program + " is not executable; build it, or give another path");
    }
  }
}

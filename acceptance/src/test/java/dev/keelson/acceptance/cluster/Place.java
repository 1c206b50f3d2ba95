package dev.keelson.acceptance.cluster;

import java.nio.file.Path;
import java.util.List;

/**
 * Where a member runs.
 *
 * @param address what others reach it at
 * @param directory what it writes is below it, as its programs see it
 * @param commandPrefix words that come before a command to have it run there
 */
public record Place(String address, Path directory, List<String> commandPrefix) {
  public Place {
    commandPrefix = List.copyOf(commandPrefix);
  }

  /** This machine, with all others. */
  static Place loopback(Path directory) {
    return new Place("127.0.0.1", directory, List.of());
  }
}

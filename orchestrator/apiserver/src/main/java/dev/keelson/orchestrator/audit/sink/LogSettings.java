package dev.keelson.orchestrator.audit.sink;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of the audit log.
 *
 * @param path {@code -} for standard output
 * @param legacy whether an event is a line of text instead of JSON
 * @param maxAge how long rotated files are kept; zero for no limit
 * @param maxBackups how many rotated files are kept; zero for no limit
 */
public record LogSettings(Path path, boolean legacy, long maxBytes, Duration maxAge, int maxBackups, boolean compress) {
  public boolean isStandardOutput() {
    return path.toString().equals("-");
  }
}

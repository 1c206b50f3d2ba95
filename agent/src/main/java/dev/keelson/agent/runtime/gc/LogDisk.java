package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.linux.FileSystemSize;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;

/**
 * Watches the file system of pods' logs if that is not the agent's data disk. Evicting pods would not help there: their
 * logs stay until they are deleted, and other programs may have filled it. Only the worker "garbage collector" calls
 * it.
 */
public final class LogDisk {
  private static final Pattern ROTATED = Pattern.compile("\\d+\\.log\\.\\d{8}-\\d{6}");

  private final Path logs;
  private final Measure measure;
  private final LongUnaryOperator threshold;
  private final Consumer<Optional<String>> listener;
  private boolean full;

  @FunctionalInterface
  public interface Measure {
    FileSystemSize space(Path path) throws IOException;
  }

  /**
   * Measures nothing yet.
   *
   * @param threshold the bytes that must stay free on a file system of the given size
   * @param listener receives a message when the file system has become full, and empty when it no longer is
   */
  public LogDisk(Path logs, Measure measure, LongUnaryOperator threshold, Consumer<Optional<String>> listener) {
    this.logs = logs;
    this.measure = measure;
    this.threshold = threshold;
    this.listener = listener;
  }

  /** Deletes rotated logs, the oldest first, while space is short. */
  void check() throws IOException {
    boolean isLowOnSpace = isLowOnSpace();
    var rotated = isLowOnSpace ? rotated() : List.<Path>of();
    for (int i = 0; isLowOnSpace && i < rotated.size(); i++) {
      Files.deleteIfExists(rotated.get(i));
      isLowOnSpace = isLowOnSpace();
    }
    if (isLowOnSpace != full) {
      full = isLowOnSpace;
      listener.accept(Optional.of("The file system of " + logs + " is almost full, and containers may lose their logs;"
          + " free space there, or lower --container-log-max-size").filter(_ -> full));
    }
  }

  private boolean isLowOnSpace() throws IOException {
    var space = measure.space(logs);
    // An absolute threshold is meant for the data disk, and may exceed a small file system for logs.
    long minFree = Math.min(threshold.applyAsLong(space.bytes()), space.bytes() / 10);
    // The margin keeps the condition from flapping.
    return space.bytesFree() < (full ? minFree + minFree / 10 : minFree);
  }

  private List<Path> rotated() throws IOException {
    try (var files = Files.find(logs, 3, (file, _) -> ROTATED.matcher(file.getFileName().toString()).matches())) {
      return files.sorted(Comparator.comparing(file -> file.toString().replaceFirst(".*\\.", ""))).toList();
    } catch (UncheckedIOException podDeleted) {
      return List.of(); // the next check finds them
    }
  }
}

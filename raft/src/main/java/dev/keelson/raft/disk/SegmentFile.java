package dev.keelson.raft.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A log segment, parsed from its name: {@code log_0-99}, or {@code log_inprogress_100}, which has no last index. */
record SegmentFile(Path path, long first, OptionalLong last) {
  private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
  private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");

  /** Lists the segments in log order; empty if the directory does not exist. */
  static List<SegmentFile> in(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.flatMap(file -> of(file).stream()).sorted(Comparator.comparingLong(SegmentFile::first)).toList();
    }
  }

  boolean isOpen() {
    return last.isEmpty();
  }

  private static Optional<SegmentFile> of(Path file) {
    String name = file.getFileName().toString();
    Matcher closed = CLOSED.matcher(name);
    if (closed.matches()) {
      return Optional.of(new SegmentFile(
          file, Long.parseLong(closed.group(1)), OptionalLong.of(Long.parseLong(closed.group(2)))));
    }
    Matcher open = OPEN.matcher(name);
    return open.matches()
        ? Optional.of(new SegmentFile(file, Long.parseLong(open.group(1)), OptionalLong.empty()))
        : Optional.empty();
  }
}

package dev.keelson.base.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs in a value of {@code PATH}. A name with a slash is a path itself, as in a shell. */
public final class SearchPath {
  private SearchPath() {}

  /** Returns the first absolute match, so that root runs nothing from its working directory. */
  public static Optional<Path> find(String program, String path) {
    return matches(program, path).filter(Path::isAbsolute).findFirst();
  }

  /** All executable files with this name, in order. Empty entries of the path are skipped. */
  public static Stream<Path> matches(String program, String path) {
    var files = program.contains("/") ? Stream.of(Path.of(program))
        : Stream.of(path.split(":", -1)).filter(entry -> !entry.isEmpty()).map(entry -> Path.of(entry, program));
    return files.filter(file -> Files.isRegularFile(file) && Files.isExecutable(file));
  }
}

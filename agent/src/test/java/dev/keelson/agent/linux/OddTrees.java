package dev.keelson.agent.linux;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/** Creates what a container can create, and code that uses paths as text cannot handle. */
public final class OddTrees {
  private OddTrees() {}

  /** A name in a directory, with bytes written as in a URL: {@code caf%E9}. */
  public static Path named(Path directory, String escaped) {
    return Path.of(URI.create("file://" + directory + "/" + escaped));
  }

  /** Writes bytes that no file system can compress. */
  public static Path fill(Path file, int length) throws IOException {
    var bytes = new byte[length];
    new Random(1).nextBytes(bytes);
    return Files.write(file, bytes);
  }

  /** Replaces a directory by a chain of directories with it at the bottom. Each level also gets two empty files. */
  public static void bury(Path directory, int levels) throws IOException {
    var next = directory.resolveSibling("next");
    for (int i = 0; i < levels; i++) {
      Files.createFile(Files.createDirectory(next).resolve("before-" + i));
      Files.move(directory, next.resolve("deeper"));
      Files.createFile(next.resolve("after-" + i));
      Files.move(next, directory);
    }
  }
}

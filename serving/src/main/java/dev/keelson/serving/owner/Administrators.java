package dev.keelson.serving.owner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The accounts that may administer a server without credentials. */
public final class Administrators {
  /** {@code keelson up} gives its servers the file of {@link #defaultsPlusFile} in this variable. */
  public static final String FILE_VARIABLE = "KEELSON_STORE_ADMINS";
  public static final Path SELF = Path.of("/proc/self");

  private Administrators() {}

  /** The uids of root and of this process. */
  public static Set<Long> defaults() throws IOException {
    return Set.copyOf(List.of(0L, new ProcessFiles(SELF).uid()));
  }

  /** Returns the {@link #defaults} uids, and those in a file, if it exists, with one uid on each line. */
  public static Set<Long> defaultsPlusFile(Path file) throws IOException {
    var uids = new TreeSet<>(defaults());
    if (Files.exists(file)) {
      Files.readAllLines(file).stream().filter(line -> line.matches("\\d{1,10}")).map(Long::valueOf).forEach(uids::add);
    }
    return uids;
  }
}

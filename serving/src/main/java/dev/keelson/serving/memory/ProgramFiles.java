package dev.keelson.serving.memory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The mappings of the program's large files whose pages equal the file's. A start touches most of their pages,
 * and an idle process few.
 */
final class ProgramFiles {
  /** Only files that stay mapped until the process exits, so that an address cannot come to mean something else. */
  private static final Pattern READ_ONLY =
      Pattern.compile("\\S+ r-.. .*/([^/]+\\.(aot|jsa)|lib/modules|lib(jvm|rocksdbjni|stdc\\+\\+)[^/]*\\.so[.\\d]*)");

  private static final int HEX = 16;

  /** Receives a mapping. */
  @FunctionalInterface
  interface Visitor {
    void visit(long address, long bytes);
  }

  private final Path maps;

  /** Lines of {@link #maps}. */
  private final Set<String> clean;

  private ProgramFiles(Path maps, Set<String> clean) {
    this.maps = maps;
    this.clean = clean;
  }

  /**
   * Skips mappings with pages that the process has changed, as the dynamic linker does before it protects them.
   *
   * @param process its directory in /proc
   */
  static ProgramFiles read(Path process) throws IOException {
    var clean = new HashSet<String>();
    try (var smaps = Files.newBufferedReader(process.resolve("smaps"), StandardCharsets.ISO_8859_1)) {
      var mapping = "";
      for (var line = smaps.readLine(); line != null; line = smaps.readLine()) {
        if (!Character.isUpperCase(line.charAt(0))) { // the other lines are its fields
          mapping = line;
        } else if (line.startsWith("Anonymous:") && line.endsWith(" 0 kB") && READ_ONLY.matcher(mapping).matches()) {
          clean.add(mapping);
        } else if (line.startsWith("Swap:") && !line.endsWith(" 0 kB")) { // changed pages that are not resident
          clean.remove(mapping);
        }
      }
    }
    return new ProgramFiles(process.resolve("maps"), clean);
  }

  /** Skips mappings that have changed: Java makes its AOT cache writable when a tool redefines classes. */
  void forEachClean(Visitor visitor) throws IOException {
    for (var mapping : Files.readAllLines(maps, StandardCharsets.ISO_8859_1)) {
      if (clean.contains(mapping)) {
        int dash = mapping.indexOf('-');
        long start = Long.parseUnsignedLong(mapping, 0, dash, HEX);
        visitor.visit(start, Long.parseUnsignedLong(mapping, dash + 1, mapping.indexOf(' '), HEX) - start);
      }
    }
  }
}

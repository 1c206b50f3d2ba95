package dev.keelson.orchestrator.generator.views;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * A directory of generated sources. Unchanged files keep their times, so that Maven does not compile them again. Only
 * the main thread uses it.
 */
final class SourceTree {
  private static final String HEADER = "// Generated from the schema tables. Do not edit.\n";

  private final Path root;
  private final Set<Path> written = new HashSet<>();

  SourceTree(Path root) {
    this.root = root;
  }

  void write(String javaPackage, String name, String code) throws IOException {
    var file = Files.createDirectories(root.resolve(javaPackage.replace('.', '/'))).resolve(name + ".java");
    var text = HEADER + "package " + javaPackage + ";\n\n" + code;
    if (!Files.exists(file) || !Files.readString(file).equals(text)) {
      Files.writeString(file, text);
    }
    written.add(file);
  }

  /** Deletes the sources of types that have left the tables. */
  void deleteStale() throws IOException {
    try (var files = Files.walk(root)) {
      for (var file : files.filter(each -> each.toString().endsWith(".java") && !written.contains(each)).toList()) {
        if (Files.readString(file).startsWith(HEADER)) {
          Files.delete(file);
        }
      }
    }
  }
}

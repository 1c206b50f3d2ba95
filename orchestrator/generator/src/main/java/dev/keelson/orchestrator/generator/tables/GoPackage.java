package dev.keelson.orchestrator.generator.tables;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** The types and string constants of a Go package, by name and in the order of the source. */
record GoPackage(Map<String, GoType> types, Map<String, Constant> constants) {
  /** The files to parse. The types in other files, such as Time, have their own encodings. */
  private static final Pattern TYPE_FILES =
      Pattern.compile("(?!.*_(test|generated)\\.go)(.*types.*|group_version)\\.go");

  /** A constant, whose value is a Go expression. */
  record Constant(Line line, String type, String value) {}

  /** Reads several directories as one package. */
  static GoPackage read(List<Path> directories) throws IOException {
    var result = new GoPackage(new LinkedHashMap<>(), new LinkedHashMap<>());
    for (var directory : directories) {
      for (var file : files(directory)) {
        new GoParser(Line.readAll(file), result).parse();
      }
      if (result.types.values().stream().noneMatch(type -> type.line().file().startsWith(directory))) {
        throw new BadInput(directory + ": no Go types found; expected them in types.go");
      }
    }
    return result;
  }

  private static List<Path> files(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new BadInput(directory + ": no such directory; give staging/src/k8s.io of Kubernetes' source, or update "
          + Selection.FILE + " if the package has moved");
    }
    try (var files = Files.list(directory)) {
      return files.filter(file -> TYPE_FILES.matcher(file.getFileName().toString()).matches()).sorted().toList();
    }
  }

  /** Drops the qualifier of a reference into another of this package's directories. */
  String localName(String reference, GoType user) {
    var type = types.get(GoType.unqualified(reference));
    return type == null || Objects.equals(type.line().file().getParent(), user.line().file().getParent())
        ? reference : type.name();
  }
}

package dev.keelson.dist.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A line of third-party.txt. */
record ThirdParty(String jars, String name, String license, String copyright, String page) {
  static List<ThirdParty> readAll(Path sources) throws IOException {
    return Files.readAllLines(sources.resolve("third-party.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(" \\| ", -1))
        .map(field -> new ThirdParty(field[0], field[1], field[2], field[3], field[4])).toList();
  }

  boolean isNative() {
    return jars.equals("-");
  }

  boolean has(Path jar) {
    return jar.getFileName().toString().matches("(" + jars + ")-\\d.*");
  }
}

package dev.keelson.acceptance.localcluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.SideBySide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * What a pod may ask of its node. A manifest begins with commands ({@code # $}), each followed by what it has to do
 * sooner or later: succeed and print exactly a text ({@code # >}, with {@code \n} between lines), succeed and print a
 * phrase among others ({@code # ~}), or fail with a message ({@code # !}). All manifests are applied first, and a few
 * are checked at a time: many wait for something.
 * {@code -Dcontainers=volumes} takes only the files with that in their name.
 */
record Manifests(ThreeNodes nodes) {
  private static final Path FILES = Path.of("src", "test", "resources", "containers").toAbsolutePath();

  Stream<DynamicTest> tests() throws IOException {
    try (var files = Files.list(FILES)) {
      var asked = System.getProperty("containers", "");
      var manifests = files.filter(file -> file.toString().endsWith(".yaml"))
          .filter(file -> String.valueOf(file.getFileName()).contains(asked)).sorted().toList();
      manifests.forEach(file -> nodes.succeeds("kubectl apply -f " + file));
      // The last one takes a node from the others.
      var withdrawn = manifests.stream().filter(file -> file.endsWith("withdrawn-node.yaml")).toList();
      var others = manifests.stream().filter(file -> !withdrawn.contains(file)).toList();
      return Stream.concat(SideBySide.tests(others, this::check), withdrawn.stream().map(
          file -> DynamicTest.dynamicTest(String.valueOf(file.getFileName()), () -> check(file))));
    }
  }

  private void check(Path file) throws IOException {
    var lines = Files.readAllLines(file).stream().filter(line -> line.matches("# [$>~!] .*")).toList();
    assertFalse(lines.isEmpty(), () -> file + " expects nothing");
    assertEquals(0, lines.size() % 2, () -> file + " has a command without an answer");
    for (int i = 0; i < lines.size(); i += 2) {
      assertTrue(lines.get(i).startsWith("# $ "), () -> file + " has an answer without a command");
      var command = lines.get(i).substring(4);
      var answer = lines.get(i + 1);
      var text = answer.substring(4).replace("\\n", "\n");
      switch (answer.charAt(2)) {
        case '>' -> nodes.until(text, command);
        case '~' -> nodes.untilContains(text, command);
        case '!' -> nodes.untilFails(text, command);
        default -> throw new AssertionError(file + " has a command without an answer: " + command);
      }
    }
  }
}

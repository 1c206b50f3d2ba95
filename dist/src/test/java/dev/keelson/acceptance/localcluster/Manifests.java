package dev.keelson.acceptance.localcluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.SideBySide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * What a pod may ask of its node. A manifest begins with commands ({@code # $}), each with a text that it has to print
 * sooner or later ({@code # >}). All are applied first, and a few are asked at a time: many wait for something.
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
    if (!nodes.areReal()) {
      assertTrue(nodes.upOutput().contains("hollow"), nodes.upOutput());
      return;
    }
    var lines = Files.readAllLines(file).stream().filter(line -> line.startsWith("# $ ") || line.startsWith("# > "))
        .map(line -> line.substring(4)).toList();
    assertFalse(lines.isEmpty(), () -> file + " expects nothing");
    assertEquals(0, lines.size() % 2, () -> file + " has a command without an answer");
    for (var pair : pairs(lines)) {
      nodes.until(pair.getLast(), pair.getFirst());
    }
  }

  private static List<List<String>> pairs(List<String> lines) {
    return Stream.iterate(0, i -> i < lines.size(), i -> i + 2).map(i -> lines.subList(i, i + 2)).toList();
  }
}

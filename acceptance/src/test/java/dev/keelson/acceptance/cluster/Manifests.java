package dev.keelson.acceptance.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * What a pod may ask of its node. A manifest begins with commands, each with the {@link Expectation} that it has to
 * meet sooner or later. {@code -Dcontainers=volumes} takes only the files with that in their name.
 *
 * @param run runs a command that must succeed
 * @param await waits until an expectation is met
 */
public record Manifests(Path directory, Consumer<String> run, Consumer<Expectation> await) {
  public static final Path FILES = Path.of("src", "test", "resources", "containers").toAbsolutePath();

  /** All manifests are applied first, and a few are checked at a time: many wait for something. */
  public Stream<DynamicTest> tests() throws IOException {
    var manifests = files();
    manifests.forEach(this::apply);
    // The last one takes a node from the others.
    var withdrawn = manifests.stream().filter(file -> file.endsWith("withdrawn-node.yaml")).toList();
    var others = manifests.stream().filter(file -> !withdrawn.contains(file)).toList();
    return Stream.concat(SideBySide.tests(others, this::check), withdrawn.stream().map(
        file -> DynamicTest.dynamicTest(String.valueOf(file.getFileName()), () -> check(file))));
  }

  /** These manifests, for a node that is too slow to run the pods of several at once. */
  public Stream<DynamicTest> testsOneAtATime(String... names) {
    return Stream.of(names).map(name -> DynamicTest.dynamicTest(name, () -> {
      var file = directory.resolve(name);
      try {
        apply(file);
        check(file);
      } finally {
        run.accept("kubectl delete --ignore-not-found --grace-period=1 -f " + file);
      }
    }));
  }

  private List<Path> files() throws IOException {
    try (var files = Files.list(directory)) {
      var asked = System.getProperty("containers", "");
      return files.filter(file -> file.toString().endsWith(".yaml"))
          .filter(file -> String.valueOf(file.getFileName()).contains(asked)).sorted().toList();
    }
  }

  private void apply(Path file) {
    run.accept("kubectl apply -f " + file);
  }

  private void check(Path file) throws IOException {
    Expectation.in(file).forEach(await);
  }
}

package dev.keelson.acceptance.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.Ran;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The programs of a released commit, which {@code acceptance/scripts/release.sh} builds. */
record Release(Path home) {
  private static final Duration BUILD_LIMIT = Duration.ofMinutes(15);

  static Release build(String commit, Path directory) {
    try {
      var product = Program.keelson().toRealPath().resolveSibling("..").normalize();
      var script = product.resolve("../../../acceptance/scripts/release.sh").normalize();
      var home = directory.resolve(commit);
      var command = new ProcessBuilder(script.toString(), commit, product.toString(), home.toString());
      command.command().addAll(formerLibraries());
      command.environment().put("JAVA_HOME", System.getProperty("java.home"));
      var ran = Ran.of(command, BUILD_LIMIT, "the build of " + commit);
      assertEquals(0, ran.exit(), ran::toString);
      return new Release(home);
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  /** The jars that only earlier releases use. They are test dependencies of this module. */
  private static List<String> formerLibraries() {
    return Stream.of(System.getProperty("java.class.path", "").split(":", -1))
        .filter(jar -> jar.contains("/prometheus-metrics-")).sorted().toList();
  }

  Path etcd() {
    return home.resolve("bin/etcd");
  }

  Path keelson() {
    return home.resolve("bin/keelson");
  }
}

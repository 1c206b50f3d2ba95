package dev.keelson.acceptance.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Ran;
import java.io.File;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The suites of {@code ./dev conformance} that together fit into 20 minutes. A release runs all of them. */
@Tag("conformance")
final class ConformanceIT {
  private static final int COULD_NOT_RUN = 3;

  @ParameterizedTest
  @ValueSource(strings = {"storage", "kubectl", "vault", "argocd", "opentofu", "python-client"})
  void every_applicable_test_passes(String suite) {
    // With SIGTERM, a suite removes its nodes. Ran's own limit would kill it.
    var command = new ProcessBuilder("timeout", "20m", "./dev", "conformance", "--no-page", suite);
    command.directory(new File("..")).environment()
        .putAll(Map.of("KEELSON_JAVA_HOME", System.getProperty("java.home"), "KEELSON_PRODUCT_BUILT", "yes"));
    var ran = Ran.of(command, Duration.ofMinutes(25), "the suite " + suite);
    System.out.print(ran.out());
    assumeTrue(ran.exit() != COULD_NOT_RUN, ran::out);
    assertEquals(0, ran.exit(), ran::toString);
  }
}

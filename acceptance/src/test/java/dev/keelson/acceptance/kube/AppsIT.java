package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Expectation;
import dev.keelson.acceptance.cluster.SideBySide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * What people apply: popular kinds of applications, reduced to their shape, on one server with hollow nodes. A file
 * begins with commands, each with the {@link Expectation} that it has to meet sooner or later.
 */
@Tag("api")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AppsIT {
  private static final Path APPS = Path.of("src", "test", "resources", "apps").toAbsolutePath();
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final ApiProcess server = ApiProcess.startWhole();
  private final HollowProcess hollow = HollowProcess.start(server.kubeconfig(), 3);

  @AfterAll
  void stop() {
    hollow.close();
    server.close();
  }

  private Command run(Path home, String line) {
    // At home kubectl remembers what servers have: another one had this one's port before, perhaps.
    return Command.run(List.of("sh", "-c", line), Map.of("KUBECONFIG", home.resolve("kubeconfig").toString(),
        "HOME", home.toString()), APPS, "");
  }

  @TestFactory
  Stream<DynamicTest> an_application_does_what_its_users_expect() throws IOException {
    if (Tool.installed().isEmpty()) {
      return Tool.skipped();
    }
    try (var files = Files.list(APPS)) {
      return SideBySide.tests(files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList(), this::install);
    }
  }

  private void install(Path file) throws IOException {
    var home = Files.createTempDirectory("keelson-apps-");
    try {
      install(file, home);
    } finally {
      Cluster.delete(home);
    }
  }

  private void install(Path file, Path home) throws IOException {
    var namespace = "app-" + String.valueOf(file.getFileName()).replace(".yaml", "");
    Files.copy(server.kubeconfig(), home.resolve("kubeconfig"));
    run(home, "kubectl create namespace " + namespace + "; kubectl config set-context --current --namespace="
        + namespace);
    // What is of a kind that the same file defines finds it only once it is served, so people apply such a file again.
    Await.until(file + " is applied", LIMIT, () -> run(home, "kubectl apply -f " + file).output(),
        () -> run(home, "kubectl apply -f " + file).exit() == 0);
    for (var expected : Expectation.in(file)) {
      Await.until(expected.toString(), LIMIT, server::log, () -> {
        var ran = run(home, expected.command());
        var output = ran.output().replaceAll(" +", " ");
        assertTrue(expected.isMetBy(ran.exit(), output, output), ran::toString);
        return true;
      });
    }
  }
}

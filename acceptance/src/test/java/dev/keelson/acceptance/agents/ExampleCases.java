package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.SideBySide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands on the pages in {@code examples/}, each example in a namespace of its own. */
abstract class ExampleCases {
  private static final Duration OUTPUT_MAX = Duration.ofMinutes(5);

  private final ThreeNodes nodes;

  ExampleCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  /** In a copy, because the example "build" writes files. The longest examples start first. */
  @TestFactory
  Stream<DynamicTest> an_example_prints_what_its_page_shows(@TempDir Path copy) {
    nodes.succeeds("cp -r examples/. " + copy);
    return SideBySide.tests(
        Stream.of("autoscaling", "build", "rolling-update", "canary", "preemption", "statefulset", "blue-green")
            .map(copy::resolve).toList(), this::play);
  }

  /** Runs alone, because it kills a node. */
  @Test
  void the_failover_example_prints_what_its_page_shows(@TempDir Path copy) throws IOException {
    nodes.succeeds("cp -r examples/failover " + copy);
    play(copy.resolve("failover"));
  }

  private void play(Path example) throws IOException {
    boolean builds = example.endsWith("build");
    assumeTrue(!builds || nodes.run("type -P buildah").exit() == 0, "buildah is not installed");
    var namespace = "example-" + example.getFileName();
    nodes.succeeds("kubectl create namespace " + namespace + " && kubectl config view --flatten >" + example + "/config"
        + " && kubectl --kubeconfig=" + example + "/config config set-context --current --namespace=" + namespace);
    var shell = shell(example);
    try {
      for (var step : ExampleStep.in(Files.readString(example.resolve("README.md")))) {
        run(shell, step);
      }
      if (builds) {
        assertRegistryKeepsImagesUntilWiped(shell);
      }
    } finally {
      if (example.endsWith("failover")) {
        nodes.run("./dev up"); // after a failure, the pods of the dead node would block the namespace's deletion
      }
      nodes.run("kubectl delete namespace " + namespace);
      if (builds) {
        nodes.run(shell + "keelson addons disable registry --wipe");
      }
    }
  }

  /**
   * The lines before each command. Buildah keeps its images and its lock of networks in the copy: the machines of other
   * tests would see a new file in {@code /etc}.
   */
  private static String shell(Path example) throws IOException {
    var storage = Files.writeString(example.resolve("storage.conf"), """
        [storage]
        driver = "vfs"
        graphroot = "%1$s.images"
        runroot = "%1$s.run"
        """.formatted(example));
    var containers = Files.writeString(example.resolve("containers.conf"), """
        [network]
        network_config_dir = "%s.networks"
        """.formatted(example));
    return """
        export PATH=$PWD/dist/target/keelson/bin:$PATH KEELSON_RUN=$(realpath $KEELSON_RUN) KEELSON_JAVA_HOME=%s
        export KUBECONFIG=%s/config CONTAINERS_STORAGE_CONF=%s CONTAINERS_CONF=%s NO_PROXY='*' no_proxy='*'
        sudo() { "$@"; }
        cd %2$s || exit
        """.formatted(System.getProperty("java.home"), example, storage, containers);
  }

  /** A command with output only reads, and is repeated as a reader would. Any other must succeed the first time. */
  private void run(String shell, ExampleStep step) {
    if (step.output().isEmpty()) {
      nodes.succeeds(shell + step.command());
      return;
    }
    Await.until(step.toString(), OUTPUT_MAX, () -> nodes.run(shell + "kubectl get pods,events -o wide").out(), () -> {
      var ran = nodes.run(shell + step.command());
      assertTrue(ran.exit() == 0 && step.matches(ran.out()), ran::toString);
      return true;
    });
  }

  private void assertRegistryKeepsImagesUntilWiped(String shell) {
    run(shell, new ExampleStep("keelson addons | grep ^registry", "registry disabled, data kept registry:..."));
    nodes.succeeds(shell + "keelson addons enable registry");
    run(shell,
        new ExampleStep("curl -sS -m 10 http://$(keelson ip 3):30050/v2/_catalog", "{\"repositories\":[\"greeter\"]}"));
    assertEquals("Disabled registry.\n", nodes.succeeds(shell + "keelson addons disable registry --wipe"));
    assertEquals("", nodes.succeeds("kubectl get namespace keelson-registry --ignore-not-found"));
  }
}

package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Expectation;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.ServerProcess;
import dev.keelson.acceptance.cluster.Upstream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real kube-controller-manager and kube-scheduler, with kubeadm's flags, in place of Keelson's. */
@Tag("api")
final class UpstreamControlPlaneIT {
  private static final Path WORKLOADS = Path.of("src/test/resources/upstream/workloads.yaml").toAbsolutePath();
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** Correct answers that the controllers log as errors, and a bug of the scheduler. */
  private static final List<String> EXPECTED = List.of(
      // A write from a cache that is behind; the controller retries.
      "the object has been modified; please apply your changes to the latest version",
      // Likewise, to an object of the workloads that has just been deleted or created.
      "(resourcequota|deployment|replicaset|statefulset|daemonset|job|controllerrevision|pod|service|endpoint"
          + "|endpointslice|persistentvolume|persistentvolumeclaim|resourceclaim|servicecidr|namespace)s?[.a-z0-9]*"
          + " \\\\*\"[^\"]+\" (not found|already exists)",
      // Two controllers delete the same object.
      "garbagecollector.go.*error syncing item.* not found",
      // Controllers replace what is deleted with its namespace, until their own objects are deleted.
      "namespace workloads because it is being terminated", "StatefulSet workloads/db.*pvc \\S+ is being deleted",
      // The plugin DynamicResources lacks its state if an earlier plugin rejects the pod, here for an unbound claim.
      "Status after running PostFilter plugins for pod.*status=\"not found\"");

  @Test
  void workloads_run_and_the_logs_have_no_errors(@TempDir Path home) throws IOException {
    assumeTrue(Upstream.program("kube-scheduler").isPresent(), Upstream.MISSING);
    try (var server = ApiProcess.start(); var nodes = HollowProcess.start(server.kubeconfig(), 3)) {
      var keys = server.authority().resolveSibling("");
      Files.copy(server.kubeconfig(), home.resolve("kubeconfig"));
      var controllers = start(keys, "controller-manager", "--use-service-account-credentials",
          "--controllers=*,bootstrapsigner,tokencleaner", "--client-ca-file=ca.crt", "--root-ca-file=ca.crt",
          "--requestheader-client-ca-file=front-proxy-ca.crt", "--service-account-private-key-file=sa.key",
          "--cluster-signing-cert-file=ca.crt", "--cluster-signing-key-file=ca.key",
          "--flex-volume-plugin-dir=" + Files.createDirectory(home.resolve("plugins")));
      var scheduler = start(keys, "scheduler");
      try {
        runWorkloads(home, () -> String.join("\n", controllers.tail(), scheduler.tail(), nodes.log()));
      } finally {
        List.of(controllers, scheduler).forEach(ServerProcess::kill);
      }
      Upstream.assertNoProblems(controllers.log() + "\n" + scheduler.log(), EXPECTED);
    }
  }

  private static ServerProcess start(Path keys, String component, String... more) {
    var kubeconfig = component + ".conf";
    var words = new ArrayList<>(List.of(Upstream.program("kube-" + component).orElseThrow().toString(),
        "--kubeconfig=" + kubeconfig, "--authentication-kubeconfig=" + kubeconfig,
        "--authorization-kubeconfig=" + kubeconfig, "--bind-address=127.0.0.1", "--secure-port=" + Ports.free()));
    words.addAll(List.of(more));
    return ServerProcess.start(words, Map.of(), keys);
  }

  private static void runWorkloads(Path home, Supplier<String> logs) throws IOException {
    var created = run(home,
        "kubectl create namespace workloads && kubectl config set-context --current --namespace=workloads");
    assertEquals(0, created.exit(), created::output);
    // Services are refused until the controller has calculated the quota's status.
    Await.until("the workloads are applied", LIMIT, () -> run(home, "kubectl apply -f " + WORKLOADS).output(),
        () -> run(home, "kubectl apply -f " + WORKLOADS).exit() == 0);
    for (var expected : Expectation.in(WORKLOADS)) {
      Await.until(expected.toString(), LIMIT, logs, () -> {
        var ran = run(home, expected.command());
        assertTrue(expected.isMetBy(ran.exit(), ran.output(), ran.output()), ran::toString);
        return true;
      });
    }
  }

  private static Command run(Path home, String line) {
    var programs = Upstream.program("kubectl").orElseThrow().resolveSibling("");
    return Command.run(List.of("sh", "-c", line), Map.of("KUBECONFIG", home.resolve("kubeconfig").toString(),
        "HOME", home.toString(), "PATH", programs + ":" + System.getenv("PATH")), home, "");
  }
}

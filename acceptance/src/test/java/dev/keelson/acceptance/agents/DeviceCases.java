package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dynamic resource allocation, from a ResourceSlice to a container and back. */
abstract class DeviceCases {
  private static final Path MANIFEST = Path.of("src", "test", "resources", "devices", "gpu.yaml").toAbsolutePath();
  private static final String CDI_SPEC = """
      {"cdiVersion": "0.5.0", "kind": "example.com/gpu", "devices": [{"name": "big", "containerEdits": {
        "env": ["GPU=big"], "deviceNodes": [{"path": "/dev/gpu", "hostPath": "/dev/zero"}]}}]}""";

  private final ThreeNodes nodes;

  DeviceCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Test
  void a_container_gets_the_device_that_its_claim_selects(@TempDir Path directory) throws Exception {
    // The path of a socket is limited to 107 bytes.
    var registry = Files.createSymbolicLink(directory.resolve("registry"),
        Path.of(nodes.succeeds("realpath -e $KEELSON_RUN/node1/lib/kubelet/plugins_registry").strip()));
    nodes.succeeds("./dev node 1 sh -c 'mkdir -p /run/cdi && cat >/run/cdi/gpu.json' <<'END'\n" + CDI_SPEC + "\nEND");
    try (var driver = new SampleDriver(registry.resolve("gpu.sock"))) {
      assertTrue(driver.registered.get(1, TimeUnit.MINUTES));
      nodes.succeeds("kubectl apply -f " + MANIFEST);
      try {
        nodes.until("big device", "kubectl logs gpu-user -c with");
        nodes.until("none", "kubectl logs gpu-user -c without");
        var claim = nodes.succeeds(
            "kubectl get pod gpu-user -o jsonpath='{..resourceClaimStatuses..resourceClaimName}'");
        assertEquals(Set.of(claim), driver.prepared);
        assertEquals("big gpu-user", nodes.succeeds("kubectl get resourceclaim " + claim
            + " -o jsonpath='{.status.allocation..device} {.status.reservedFor..name}'"));

        nodes.succeeds("kubectl delete pod gpu-user --timeout=120s");
        assertEquals(Set.of(), driver.prepared);
        nodes.until("", "kubectl get resourceclaims -o name");
      } finally {
        nodes.succeeds("kubectl delete --ignore-not-found --timeout=120s -f " + MANIFEST);
      }
    } finally {
      Files.delete(registry);
      nodes.succeeds("./dev node 1 rm -r /run/cdi");
    }
  }
}

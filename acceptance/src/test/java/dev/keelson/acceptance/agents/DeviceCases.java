package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.device.podresources.proto.AllocatableRequest;
import dev.keelson.agent.device.podresources.proto.GetRequest;
import dev.keelson.agent.device.podresources.proto.ListRequest;
import dev.keelson.agent.device.podresources.proto.PodResources;
import dev.keelson.agent.device.podresources.proto.PodResourcesListerGrpc;
import dev.keelson.agent.grpc.UnixChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dynamic resource allocation and device plugins, from a list of devices to a container and back. */
abstract class DeviceCases {
  private static final Path MANIFEST = Path.of("src", "test", "resources", "devices", "gpu.yaml").toAbsolutePath();
  private static final String CDI_SPEC = """
      {"cdiVersion": "0.5.0", "kind": "example.com/gpu", "devices": [{"name": "big", "containerEdits": {
        "env": ["GPU=big"], "deviceNodes": [{"path": "/dev/gpu", "hostPath": "/dev/zero"}]}}]}""";
  private static final String BY_LIMIT = """
      apiVersion: v1
      kind: Pod
      metadata: {name: gpu-by-limit}
      spec:
        restartPolicy: Never
        containers:
        - name: c
          image: busybox:1.36
          command: [sh, -c, echo $GPU]
          resources: {limits: {deviceclass.resource.kubernetes.io/gpu.example.com: 1}}""";
  private static final Duration CALL_MAX = Duration.ofMinutes(1);
  private static final String PLUGIN_CALLS = "kubectl logs widget-plugin | grep -E '^(allocate|prestart) '";
  private static final String VERDICT = "{.status.reason}: {.status.message}";
  private static final String REJECTED = "UnexpectedAdmissionError: Pod was rejected: Allocate failed due to ";

  private final ThreeNodes nodes;

  DeviceCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Test
  void a_container_gets_the_device_that_its_claim_selects(@TempDir Path directory) throws Exception {
    var kubelet = link(directory, 1);
    writeCdiSpec(1);
    try (var driver = new SampleDriver(kubelet.resolve("plugins_registry/gpu.sock"))) {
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
        var listed = podResources(kubelet, "gpu-user");
        assertEquals(claim, listed.getContainers(0).getDynamicResources(0).getClaimName());
        assertEquals("gpu.example.com", listed.getContainers(0).getDynamicResources(0).getDevices(0).getDriverName());
        assertEquals(0, listed.getContainers(1).getDynamicResourcesCount());

        nodes.succeeds("kubectl create -f - <<'END'\n" + BY_LIMIT + "\nEND");
        nodes.until("big", "kubectl logs gpu-by-limit");

        nodes.succeeds("kubectl delete pod gpu-user gpu-by-limit --timeout=120s");
        assertEquals(Set.of(), driver.prepared);
        nodes.until("", "kubectl get resourceclaims -o name");
      } finally {
        nodes.succeeds("kubectl delete --ignore-not-found --timeout=120s pod gpu-by-limit");
        nodes.succeeds("kubectl delete --ignore-not-found --timeout=120s -f " + MANIFEST);
      }
    } finally {
      Files.delete(kubelet);
      nodes.succeeds("./dev node 1 rm -r /run/cdi");
    }
  }

  @Test
  void containers_get_and_keep_the_devices_of_a_plugin_that_misbehaves(@TempDir Path directory) throws Exception {
    var kubelet = link(directory, 2);
    writeCdiSpec(2);
    try (var widgets = new WidgetNode(nodes)) {
      widgets.schedule("first", 1);
      nodes.until("a big gpu.json", "kubectl logs first");
      assertEquals("allocate a\nprestart a\n", nodes.succeeds(PLUGIN_CALLS));
      widgets.awaitCapacityAndAllocatable("3 3");
      assertEquals(List.of("a"), podResources(kubelet, "first").getContainers(0).getDevices(0).getDeviceIdsList());

      widgets.run("touch wrong");
      widgets.assign("greedy", 3);
      widgets.awaitStatus("greedy", VERDICT, REJECTED + "requested number of devices unavailable for"
          + " example.com/widget. Requested: 3, Available: 2, which is unexpected");
      widgets.assign("deceived", 1);
      widgets.awaitStatus("deceived", VERDICT, REJECTED + "a response without a container from the device plugin of"
          + " example.com/widget, which is unexpected");

      // The next agent learns only from the runtime that the first pod has a widget.
      widgets.run("rm wrong; touch slow crash; truncate -s 9 /var/lib/keelson-agent/devices/pods/*.json;"
          + " kill -9 $(pgrep -of \"Main [a]gent\")");
      widgets.assign("second", 1);
      nodes.until("allocate a\nprestart a\nallocate b\nallocate b", PLUGIN_CALLS);
      widgets.assign("bystander", 0);
      nodes.until("none", "kubectl logs bystander");
      widgets.run("rm slow; touch a");
      nodes.until("b big gpu.json", "kubectl logs second");
      widgets.awaitStatus("widget-plugin", "{..restartCount}", "1");
      widgets.awaitCapacityAndAllocatable("3 2");
      widgets.run("touch b");
      widgets.awaitStatus("second", "{..allocatedResourcesStatus..health}", "Unhealthy");
      widgets.awaitStatus("first", "{..restartCount} {..resourceID}", "0 a");
      nodes.untilContains("kubelet_device_plugin_registration_total{resource_name=\"example.com/widget\"} 2",
          "kubectl get --raw /api/v1/nodes/node2/proxy/metrics");
      try (var channel = podResourcesChannel(kubelet)) {
        assertEquals(List.of("c"), channel.call(PodResourcesListerGrpc.getGetAllocatableResourcesMethod(),
            AllocatableRequest.getDefaultInstance(), CALL_MAX).getDevices(0).getDeviceIdsList());
      }
    } finally {
      Files.delete(kubelet);
      nodes.succeeds("./dev node 2 rm -r /run/cdi");
    }
    nodes.until("", "./dev node 2 ls /var/lib/keelson-agent/devices/pods");
  }

  /** To a node's /var/lib/kubelet, because the path of a socket is limited to 107 bytes. */
  private Path link(Path directory, int node) throws IOException {
    return Files.createSymbolicLink(directory.resolve("k"),
        Path.of(nodes.succeeds("realpath -e $KEELSON_RUN/node" + node + "/lib/kubelet").strip()));
  }

  private void writeCdiSpec(int node) {
    nodes.succeeds("./dev node " + node + " sh -c 'mkdir -p /run/cdi && cat >/run/cdi/gpu.json' <<'END'\n" + CDI_SPEC
        + "\nEND");
  }

  private static UnixChannel podResourcesChannel(Path kubelet) {
    return new UnixChannel(kubelet.resolve("pod-resources/kubelet.sock"), 1 << 20);
  }

  /** Get and List must agree. */
  private static PodResources podResources(Path kubelet, String name) {
    try (var channel = podResourcesChannel(kubelet)) {
      var pod = channel.call(PodResourcesListerGrpc.getGetMethod(),
          GetRequest.newBuilder().setPodNamespace("default").setPodName(name).build(), CALL_MAX).getPod();
      assertTrue(channel.call(PodResourcesListerGrpc.getListMethod(), ListRequest.getDefaultInstance(), CALL_MAX)
          .getPodsList().contains(pod));
      return pod;
    }
  }
}

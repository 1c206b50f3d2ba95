package dev.keelson.orchestrator.controller.dns;

import static dev.keelson.orchestrator.client.ResourceTypes.ENDPOINT_SLICES;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.SERVICES;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterDnsControllerTest {
  private static final ObjectKey KUBE_DNS = new ObjectKey("kube-system", "kube-dns");

  @TempDir
  private Path directory;

  private static void node(LiveApi api, String name, String version, String address) {
    api.admin().create(NODES, "", Yaml.object("""
        metadata: {name: %s}
        status:
          nodeInfo: {kubeletVersion: %s, containerRuntimeVersion: 'containerd://2'}
          addresses: [{type: InternalIP, address: %s}]
          conditions: [{type: Ready, status: 'True'}]
        """.formatted(name, version, address)));
  }

  private static void await(LiveApi api, ResourceType type, ObjectKey key, String field, List<String> values) {
    new Eventually(api, type).that(() -> api.admin().find(type, key).toString(), () -> values.equals(api.admin()
        .find(type, key).stream().flatMap(object -> object.findValues(field).stream()).map(JsonNode::toString)
        .toList()));
  }

  @Test
  void agents_serve_nodes_with_a_kubelet_until_dns_pods_take_over() {
    try (var api = LiveApi.start(directory);
        var _ = api.run("cluster-dns-controller", 1, context -> new ClusterDnsController(context, true))) {
      node(api, "a", "v1.36.0+keelson.1", "10.0.0.1");
      node(api, "b", "v1.36.0+keelson.1", "10.0.0.2");
      node(api, "c", "v1.34.3", "10.0.0.3");
      await(api, SERVICES, NodeDnsService.KEY, "ip", List.of("\"10.96.0.10\""));
      await(api, ENDPOINT_SLICES, NodeDnsService.KEY, "addresses", List.of("[\"10.0.0.1\"]", "[\"10.0.0.2\"]"));
      api.admin().patch(NODES, ObjectKey.of("a"),
          Patch.merge(Yaml.object("status: {conditions: [{type: Ready, status: Unknown}]}")).status());
      await(api, ENDPOINT_SLICES, NodeDnsService.KEY, "addresses", List.of("[\"10.0.0.2\"]"));

      api.admin().patch(SERVICES, KUBE_DNS, Patch.merge(Yaml.object("spec: {selector: {k8s-app: coredns}}")));
      await(api, SERVICES, KUBE_DNS, "labels", List.of("{\"k8s-app\":\"kube-dns\"}"));
      await(api, SERVICES, NodeDnsService.KEY, "clusterIP", List.of());
    }
  }

  @Test
  void disabled_dns_frees_the_name_and_the_address() {
    try (var api = LiveApi.start(directory)) {
      await(api, SERVICES, KUBE_DNS, "clusterIP", List.of("\"10.96.0.10\""));
      try (var _ = api.run("cluster-dns-controller", 1, context -> new ClusterDnsController(context, false))) {
        await(api, SERVICES, KUBE_DNS, "clusterIP", List.of());
      }
    }
  }
}

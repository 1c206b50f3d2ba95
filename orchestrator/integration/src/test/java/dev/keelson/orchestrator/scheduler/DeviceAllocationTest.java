package dev.keelson.orchestrator.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.types.kubescheduler.v1.KubeSchedulerConfiguration;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scheduler allocates devices through a real API server. */
final class DeviceAllocationTest {
  @TempDir
  private Path directory;

  private static void node(SmallCluster cluster, String name, String devices) {
    cluster.node(name, "cpu: 2, memory: 4Gi, pods: 20");
    cluster.admin().create(ResourceTypes.RESOURCE_SLICES, "", Yaml.object("""
        {metadata: {name: %s}, spec: {driver: gpu.example, nodeName: %s, devices: [%s],
         pool: {name: %s, generation: 1, resourceSliceCount: 1}}}""".formatted(name, name, devices, name)));
  }

  private static void deviceClass(SmallCluster cluster) {
    cluster.admin().create(ResourceTypes.DEVICE_CLASSES, "", Yaml.object("{metadata: {name: gpu}, spec: {}}"));
  }

  private static void newClaim(SmallCluster cluster, String name) {
    cluster.admin().create(ResourceTypes.RESOURCE_CLAIMS, "default", Yaml.object(
        "{metadata: {name: " + name + "}, spec: {devices: {requests: [{name: r, exactly: {deviceClassName: gpu}}]}}}"));
  }

  private static ObjectNode claim(SmallCluster cluster, String name) {
    return cluster.admin().get(ResourceTypes.RESOURCE_CLAIMS, new ObjectKey("default", name));
  }

  private static void pod(SmallCluster cluster, String name, String claim) {
    cluster.pod(name, "", "resourceClaims: [{name: c, resourceClaimName: " + claim + "}]");
  }

  private static void report(SmallCluster cluster, String device, String condition) {
    var claim = claim(cluster, "c");
    claim.withObjectProperty("status").set("devices", Yaml.node("""
        [{driver: gpu.example, pool: n1, device: %s,
          conditions: [{type: %s, status: 'True', reason: Test, lastTransitionTime: '2026-01-01T00:00:00Z'}]}]
        """.formatted(device, condition)));
    cluster.admin().updateStatus(ResourceTypes.RESOURCE_CLAIMS, claim);
  }

  @Test
  void no_device_is_allocated_twice_also_by_the_next_leader() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      deviceClass(cluster);
      node(cluster, "n1", "{name: a}, {name: b}, {name: c}");
      var names = List.of("p0", "p1", "p2", "p3");
      for (var name : names) {
        newClaim(cluster, name);
        pod(cluster, name, name);
      }
      var first = cluster.startScheduler(1);
      cluster.await("three bound", () -> names.stream().filter(name -> !cluster.nodeOf(name).isEmpty()).count() == 3);
      first.close();
      var bound = names.stream().filter(name -> !cluster.nodeOf(name).isEmpty()).toList();
      assertEquals(List.of("a", "b", "c"),
          bound.stream().map(name -> claim(cluster, name).findPath("device").asText()).sorted().toList());
      assertEquals(List.of("resource.kubernetes.io/delete-protection"),
          Metadata.finalizers(claim(cluster, bound.getFirst())));

      cluster.startScheduler(2);
      newClaim(cluster, "late");
      pod(cluster, "late", "late");
      pod(cluster, "sharing", bound.getFirst());
      cluster.await("late waits", () -> cluster.condition("late").contains("1 cannot allocate all claims"));
      cluster.await("shared", () -> cluster.nodeOf("sharing").equals("n1"));
      assertEquals(2, claim(cluster, bound.getFirst()).path("status").path("reservedFor").size());
      node(cluster, "n2", "{name: a}, {name: b}");
      cluster.await("all bound", () -> cluster.podInfos().stream().noneMatch(pod -> pod.placement().node().isEmpty()));
    }
  }

  @Test
  void a_pod_waits_for_binding_conditions_and_gets_another_device_after_a_failure() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      var conditions = "bindingConditions: [Attached], bindingFailureConditions: [Broken]";
      deviceClass(cluster);
      node(cluster, "n1", "{name: a, " + conditions + "}, {name: b, " + conditions + "}");
      newClaim(cluster, "c");
      pod(cluster, "p", "c");
      cluster.startScheduler(1);
      cluster.await("a allocated", () -> claim(cluster, "c").findPath("device").asText().equals("a"));

      cluster.admin().patch(ResourceTypes.RESOURCE_SLICES, ObjectKey.of("n1"),
          Patch.merge(Yaml.node("{spec: {devices: [{name: b, " + conditions + "}]}}")));
      report(cluster, "a", "Broken");
      cluster.await("b allocated", () -> claim(cluster, "c").findPath("device").asText().equals("b"));
      assertEquals("", cluster.nodeOf("p"));
      report(cluster, "b", "Attached");
      cluster.await("bound", () -> cluster.nodeOf("p").equals("n1"));
    }
  }

  @Test
  void an_extended_resource_comes_from_a_claim_only_on_a_node_that_lacks_it() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      cluster.admin().create(ResourceTypes.DEVICE_CLASSES, "",
          Yaml.object("{metadata: {name: gpu}, spec: {extendedResourceName: example.com/gpu}}"));
      node(cluster, "n1", "{name: a}");
      var names = List.of("p", "q");
      names.forEach(name -> cluster.admin().create(ResourceTypes.PODS, "default", Yaml.object("""
          {metadata: {name: %s}, spec: {containers: [{name: c, image: i, resources: {limits: {example.com/gpu: 1}}}]}}
          """.formatted(name))));
      cluster.startScheduler(1);
      cluster.await("one bound", () -> names.stream().anyMatch(name -> cluster.nodeOf(name).equals("n1")));
      var order = cluster.nodeOf("p").isEmpty() ? names.reversed() : names;
      var claim = cluster.pod(order.getFirst()).at("/status/extendedResourceClaimStatus/resourceClaimName").asText();
      assertEquals("a", claim(cluster, claim).findPath("device").asText());

      cluster.node("n2", "cpu: 2, memory: 4Gi, pods: 20, example.com/gpu: 1");
      cluster.await("both bound", () -> cluster.nodeOf(order.getLast()).equals("n2"));
      assertFalse(cluster.pod(order.getLast()).path("status").has("extendedResourceClaimStatus"));
      cluster.await("one claim",
          () -> cluster.admin().list(ResourceTypes.RESOURCE_CLAIMS, Selection.ALL).items().size() == 1);
    }
  }

  @Test
  void a_new_class_counts_only_from_the_next_attempt() throws InterruptedException {
    try (var cluster = new SmallCluster(directory);
        var informers = new InformerPool(cluster.admin(), new SplittableRandom(1)).open()) {
      var devices = new CachedDevices(informers, InstantSource.system());
      assertEquals(List.of(), devices.classes());
      deviceClass(cluster);
      cluster.await("the class is cached", () -> !informers.of(ResourceTypes.DEVICE_CLASSES).all().isEmpty());
      assertEquals(List.of(), devices.classes());
      devices.beginAttempt();
      assertEquals(1, devices.classes().size());
    }
  }

  @Test
  void a_claim_is_allocated_anew_after_the_binding_timeout() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      deviceClass(cluster);
      node(cluster, "n1", "{name: a, bindingConditions: [Attached], bindingFailureConditions: [Broken]}");
      newClaim(cluster, "c");
      pod(cluster, "p", "c");
      cluster.startScheduler(1, (_, _, _, _) -> { },
          SchedulerConfiguration.read(KubeSchedulerConfiguration.of(Yaml.node("""
          {apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration,
           profiles: [{pluginConfig: [{name: DynamicResources, args: {bindingTimeout: 1s}}]}]}"""))));
      cluster.await("a allocated", () -> claim(cluster, "c").findPath("device").asText().equals("a"));
      node(cluster, "n2", "{name: b}");
      cluster.admin().patch(ResourceTypes.RESOURCE_SLICES, ObjectKey.of("n1"),
          Patch.merge(Yaml.node("{spec: {devices: []}}")));
      cluster.await("bound", () -> cluster.nodeOf("p").equals("n2"));
    }
  }
}

package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.device.ClaimReleaseController;
import dev.keelson.orchestrator.controller.device.ResourceClaimController;
import dev.keelson.orchestrator.controller.node.DeviceTaintEvictionController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The life of claims, with caches that are late and requests that fail. The test plays the scheduler. */
final class DeviceStormTest {
  private static final String REQUESTS = "{devices: {requests: [{name: r, exactly: {deviceClassName: gpu}}]}}";

  @TempDir
  private Path directory;

  private SimulatedApi api;
  private ApiClient client;

  @BeforeEach
  void start() {
    api = SimulatedApi.start(directory);
    client = api.admin();
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private Storm storm(long seed) throws InterruptedException {
    var storm = new Storm(api, seed, ResourceTypes.PODS, ResourceTypes.RESOURCE_CLAIMS);
    storm.run(ResourceClaimController::new);
    storm.run(ClaimReleaseController::new);
    storm.run(DeviceTaintEvictionController::new);
    return storm;
  }

  private static void until(Storm storm, String goal, BooleanSupplier holds) throws InterruptedException {
    for (int step = 0; step < 30; step++) {
      storm.step();
    }
    storm.calm(goal, () -> { }, holds);
  }

  private List<ObjectNode> claims() {
    return client.list(ResourceTypes.RESOURCE_CLAIMS, Selection.of("default")).items();
  }

  private ObjectNode pod(String name) {
    return client.get(ResourceTypes.PODS, new ObjectKey("default", name));
  }

  private void createPod(String name, String source) {
    client.create(ResourceTypes.PODS, "default", Yaml.object("""
        metadata: {name: %s}
        spec: {nodeName: n1, containers: [{name: c, image: i}], resourceClaims: [{name: gpu, %s}]}
        """.formatted(name, source)));
  }

  private void finish(String pod) {
    client.patch(ResourceTypes.PODS, new ObjectKey("default", pod),
        Patch.merge(Yaml.object("status: {phase: Succeeded}")).status());
  }

  private void allocate(ObjectNode claim, String tolerations) {
    var key = ObjectKey.of(claim);
    client.patch(ResourceTypes.RESOURCE_CLAIMS, key,
        Patch.merge(Yaml.object("metadata: {finalizers: [resource.kubernetes.io/delete-protection]}")));
    client.patch(ResourceTypes.RESOURCE_CLAIMS, key, Patch.merge(Yaml.object("""
        status: {allocation: {devices: {results: [{request: r, driver: d, pool: p, device: x, tolerations: [%s]}]}}}
        """.formatted(tolerations))).status());
  }

  private ObjectNode createClaim() {
    return client.create(
        ResourceTypes.RESOURCE_CLAIMS, "default", Yaml.object("{metadata: {name: shared}, spec: " + REQUESTS + "}"));
  }

  private List<String> consumers() {
    return claims().getFirst().path("status").path("reservedFor").findValuesAsText("name");
  }

  @Seeds(1)
  void a_pod_gets_one_claim_from_its_template_until_it_has_finished(long seed) throws InterruptedException {
    try (var storm = storm(seed)) {
      createPod("p", "resourceClaimTemplateName: t");
      client.create(ResourceTypes.RESOURCE_CLAIM_TEMPLATES, "default",
          Yaml.object("{metadata: {name: t}, spec: {metadata: {labels: {a: b}}, spec: " + REQUESTS + "}}"));
      until(storm, "a claim in the pod's status", () -> !PodClaims.names(Pod.of(pod("p"))).isEmpty());
      assertEquals(List.of(PodClaims.names(Pod.of(pod("p"))).get("gpu")),
          claims().stream().map(Metadata::name).toList());
      assertEquals("b", claims().getFirst().at("/metadata/labels/a").asText());
      allocate(claims().getFirst(), "");
      until(storm, "a reservation", () -> consumers().equals(List.of("p")));
      finish("p");
      until(storm, "no claim", () -> claims().isEmpty());
    }
  }

  @Seeds(1)
  void a_shared_claim_is_deallocated_after_its_last_pod(long seed) throws InterruptedException {
    try (var storm = storm(seed)) {
      allocate(createClaim(), "");
      createPod("p", "resourceClaimName: shared");
      createPod("q", "resourceClaimName: shared");
      until(storm, "two reservations", () -> consumers().size() == 2);
      finish("p");
      until(storm, "one reservation", () -> consumers().equals(List.of("q")));
      assertTrue(claims().getFirst().path("status").has("allocation"));
      client.delete(ResourceTypes.PODS, new ObjectKey("default", "q"), Deletion.defaults().graceSeconds(0));
      until(storm, "a free claim",
          () -> claims().getFirst().path("status").isEmpty() && Metadata.finalizers(claims().getFirst()).isEmpty());
    }
  }

  @Seeds(1)
  void a_taint_evicts_a_pod_when_its_toleration_has_expired(long seed) throws InterruptedException {
    try (var storm = storm(seed)) {
      var end = api.now().plusSeconds(3600);
      allocate(createClaim(), "{key: broken, operator: Exists, tolerationSeconds: 3600}");
      createPod("p", "resourceClaimName: shared");
      client.create(ResourceTypes.RESOURCE_SLICES, "", Yaml.object("""
          metadata: {name: s}
          spec: {driver: d, nodeName: n1, pool: {name: p, resourceSliceCount: 1}, devices: [
            {name: x, taints: [{key: broken, effect: NoExecute}]},
            {name: other, taints: [{key: gone, effect: NoExecute}]}]}
          """));
      client.create(ResourceTypes.RESOURCE_SLICES, "", Yaml.object("""
          metadata: {name: of-another-node}
          spec: {driver: d, nodeName: n2, pool: {name: p, generation: 9, resourceSliceCount: 1}, devices: [
            {name: x, taints: [{key: gone, effect: NoExecute}]}]}
          """));
      until(storm, "an eviction", () -> Metadata.isDeleting(pod("p")));
      assertFalse(storm.now().isBefore(end));
      assertTrue(pod("p").findValuesAsText("reason").contains("DeletionByDeviceTaintManager"));
    }
  }
}

package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.binding.BinderController;
import dev.keelson.orchestrator.controller.garbage.GarbageController;
import dev.keelson.orchestrator.controller.stateful.StatefulSetController;
import dev.keelson.orchestrator.controller.volume.ClaimProtectionController;
import dev.keelson.orchestrator.controller.volume.EphemeralVolumeController;
import dev.keelson.orchestrator.controller.volume.VolumeProtectionController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.States;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Claims that are slow to go, and others of the same name that come after them. */
final class VolumeStormTest {
  private static final int STEPS = 250;
  private static final int CLAIMS = 3;
  private static final String CLAIM =
      "storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}";

  @TempDir
  private Path directory;

  private SimulatedApi api;
  private ApiClient client;
  private TestEnvironment world;

  @BeforeEach
  void start() {
    api = SimulatedApi.start(directory);
    client = api.admin();
    world = new TestEnvironment(api);
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private static void runVolumes(Storm storm) throws InterruptedException {
    storm.run(BinderController::new);
    storm.run(ClaimProtectionController::new);
    storm.run(VolumeProtectionController::new);
  }

  private List<ObjectNode> claims() {
    return client.list(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, Selection.of("default")).items();
  }

  private static boolean isBound(ObjectNode claim) {
    return claim.path("status").path("phase").asText().equals("Bound") && !Metadata.isDeleting(claim);
  }

  @Seeds(2)
  void a_volume_is_bound_to_one_claim(long seed) throws InterruptedException {
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ResourceTypes.PERSISTENT_VOLUMES)) {
      runVolumes(storm);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        disturb(random);
        var bound = claims().stream().filter(VolumeStormTest::isBound).map(claim -> claim.at("/spec/volumeName"))
            .toList();
        assertEquals(bound.size(), Set.copyOf(bound).size(), () -> "bound twice: " + bound);
        if (random.nextInt(60) == 0) {
          storm.outage(Duration.ofHours(1));
        }
      }
      storm.calm("a volume for each claim", () -> {
        world.release(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "default");
        provide();
      }, () -> claims().size() == CLAIMS && claims().stream().allMatch(VolumeStormTest::isBound));
    }
  }

  private void disturb(SplittableRandom random) {
    var claims = claims();
    var any = claims.stream().skip(random.nextInt(claims.size() + 1)).findFirst();
    switch (random.nextInt(8)) {
      case 0 -> any.ifPresent(claim -> world.hold(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim));
      case 1 -> any.ifPresent(claim -> TestEnvironment.unlessLate(() ->
          client.delete(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ObjectKey.of(claim), Deletion.defaults())));
      case 2 -> world.release(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "default");
      case 3, 4 -> provide();
      default -> { }
    }
  }

  /** All claims and volumes that are missing; volumes whose claim is gone are free for others again. */
  private void provide() {
    for (int i = 0; i < CLAIMS; i++) {
      var name = "x" + i;
      TestEnvironment.unlessLate(() -> client.create(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "default",
          Yaml.object("{metadata: {name: %s}, spec: {%s}}".formatted(name, CLAIM))));
      TestEnvironment.unlessLate(() -> client.create(ResourceTypes.PERSISTENT_VOLUMES, "", Yaml.object("""
          metadata: {name: %s}
          spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /x}}
          """.formatted(name))));
    }
    client.list(ResourceTypes.PERSISTENT_VOLUMES, Selection.ALL).items().stream()
        .filter(volume -> volume.path("status").path("phase").asText().equals("Released"))
        .forEach(volume -> TestEnvironment.unlessLate(() -> client.patch(
            ResourceTypes.PERSISTENT_VOLUMES, ObjectKey.of(volume),
            Patch.merge(Yaml.object("{metadata: {resourceVersion: '%s'}, spec: {claimRef: null}}"
                .formatted(Metadata.resourceVersion(volume)))))));
  }

  /** Stateful sets and pods with volumes of their own both have claims by name. */
  @Seeds(2)
  void pods_come_back_when_their_claims_are_slow_to_go(long seed) throws InterruptedException {
    client.create(ResourceTypes.STATEFUL_SETS, "default", Yaml.object("""
        metadata: {name: x}
        spec:
          serviceName: x
          replicas: 2
          podManagementPolicy: Parallel
          selector: {matchLabels: {app: x}}
          volumeClaimTemplates: [{metadata: {name: data}, spec: {%s}}]
          template:
            metadata: {labels: {app: x}}
            spec:
              containers: [{name: c, image: i}]
              volumes: [{name: own, ephemeral: {volumeClaimTemplate: {spec: {%s}}}}]
        """.formatted(CLAIM, CLAIM)));
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ResourceTypes.PODS)) {
      storm.run(StatefulSetController::new);
      storm.run(EphemeralVolumeController::new);
      storm.run(ClaimProtectionController::new);
      storm.run(GarbageController::new);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        switch (random.nextInt(12)) {
          case 0 -> world.active("default").stream().findAny().ifPresent(world::delete);
          case 1, 2 -> world.serve("default");
          case 3 -> disturb(new SplittableRandom(random.nextInt()), claims());
          default -> { }
        }
        if (random.nextInt(60) == 0) {
          storm.outage(Duration.ofHours(1));
        }
      }
      storm.calm("pods with their claims", () -> {
        world.release(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "default");
        world.serve("default");
      }, this::isWhole);
    }
  }

  private void disturb(SplittableRandom random, List<ObjectNode> claims) {
    for (var claim : claims) {
      if (random.nextInt(3) == 0) {
        world.hold(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim);
        TestEnvironment.unlessLate(() ->
            client.delete(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ObjectKey.of(claim), Deletion.defaults()));
      }
    }
  }

  private boolean isWhole() {
    var pods = world.active("default");
    var claims = claims().stream().filter(claim -> !Metadata.isDeleting(claim)).map(Metadata::name)
        .collect(Collectors.toSet());
    return pods.size() == 2 && pods.stream().allMatch(States::isReady)
        && claims.equals(Set.of("data-x-0", "data-x-1", "x-0-own", "x-1-own"));
  }
}

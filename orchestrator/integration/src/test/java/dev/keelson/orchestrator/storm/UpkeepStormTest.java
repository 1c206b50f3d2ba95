package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.account.DefaultAccountController;
import dev.keelson.orchestrator.controller.account.RootCaPublisher;
import dev.keelson.orchestrator.controller.account.TokenSecretController;
import dev.keelson.orchestrator.controller.autoscale.AutoscaleController;
import dev.keelson.orchestrator.controller.disruption.StaleDisruptionController;
import dev.keelson.orchestrator.controller.replica.ReplicaController;
import dev.keelson.orchestrator.controller.replica.ReplicaKind;
import dev.keelson.orchestrator.controller.ttl.TtlAfterFinishedController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.States;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.value.Times;
import dev.keelson.seeds.Seeds;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** What is kept in order, while somebody brings it into disorder and controllers learn of it late. */
final class UpkeepStormTest {
  private static final int STEPS = 200;

  private SimulatedApi api;
  private ApiClient client;
  private TestEnvironment world;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = SimulatedApi.start(directory);
    client = api.admin();
    world = new TestEnvironment(api);
  }

  @AfterEach
  void stop() {
    api.close();
  }

  @Seeds(3)
  void accounts_come_back_and_tokens_are_those_of_accounts_that_there_are(long seed) throws InterruptedException {
    var namespace = world.create(ResourceTypes.CONFIG_MAPS, "account", "{metadata: {name: x}}").namespace();
    var account = new ObjectKey(namespace, "default");
    var authority = new ObjectKey(namespace, "kube-root-ca.crt");
    var token = new ObjectKey(namespace, "token");
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.SERVICE_ACCOUNTS, ResourceTypes.SECRETS)) {
      storm.run(DefaultAccountController::new);
      storm.run(context -> new RootCaPublisher(context, () -> "PEM"));
      storm.run(context -> new TokenSecretController(context, () -> "PEM", (_, _, uid, _) -> "for " + uid));
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        switch (random.nextInt(10)) {
          case 0 -> TestEnvironment.unlessLate(
              () -> client.delete(ResourceTypes.SERVICE_ACCOUNTS, account, Deletion.defaults()));
          case 1 -> TestEnvironment.unlessLate(
              () -> client.patch(ResourceTypes.CONFIG_MAPS, authority, Patch.merge(Yaml.object("{data: null}"))));
          case 2 -> TestEnvironment.unlessLate(() -> create(token));
          default -> { }
        }
        if (random.nextInt(50) == 0) {
          storm.outage(Duration.ofHours(1));
        }
      }
      storm.calm("an account with its token", () -> TestEnvironment.unlessLate(() -> create(token)), () ->
          client.list(ResourceTypes.SERVICE_ACCOUNTS, Selection.of(namespace)).items().stream()
              .anyMatch(each -> client.list(ResourceTypes.SECRETS, Selection.of(namespace)).items().stream()
                  .anyMatch(secret -> new String(Base64.getDecoder().decode(
                      secret.at("/data/token").asText()), StandardCharsets.UTF_8)
                      .equals("for " + Metadata.uid(each))))
              && client.get(ResourceTypes.CONFIG_MAPS, authority).at("/data/ca.crt").asText().equals("PEM"));
    }
  }

  private void create(ObjectKey token) {
    client.create(ResourceTypes.SECRETS, token.namespace(), Yaml.object("""
        metadata: {name: %s, annotations: {kubernetes.io/service-account.name: default}}
        type: kubernetes.io/service-account-token
        """.formatted(token.name())));
  }

  /** A job that has ended makes room for another one of its name, which must not go with it. */
  @Seeds(3)
  void only_jobs_go_that_have_ended(long seed) throws InterruptedException {
    var job = """
        metadata: {name: x}
        spec:
          ttlSecondsAfterFinished: 60
          template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}
        """;
    var key = world.create(ResourceTypes.JOBS, "ended", job);
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.JOBS)) {
      storm.run(TtlAfterFinishedController::new);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        var now = client.list(ResourceTypes.JOBS, Selection.of(key.namespace())).items();
        if (now.isEmpty()) {
          client.create(ResourceTypes.JOBS, key.namespace(), Yaml.object(job));
        } else if (random.nextInt(10) == 0) {
          end(key, storm);
          storm.outage(Duration.ofHours(1));
        } else if (!now.getFirst().path("status").has("completionTime")) {
          assertEquals("", now.getFirst().at("/metadata/deletionTimestamp").asText(), "a job goes that has not ended");
        }
      }
      TestEnvironment.unlessLate(() -> client.create(ResourceTypes.JOBS, key.namespace(), Yaml.object(job)));
      end(key, storm);
      storm.calm("no job", () -> world.release(ResourceTypes.JOBS, key.namespace()), () ->
          client.list(ResourceTypes.JOBS, Selection.of(key.namespace())).items().stream()
              .allMatch(Metadata::isDeleting));
    }
  }

  private void end(ObjectKey key, Storm storm) {
    var now = Times.seconds(storm.now());
    TestEnvironment.unlessLate(() -> client.patch(ResourceTypes.JOBS, key, Patch.merge(Yaml.object("""
        status:
          startTime: '%1$s'
          completionTime: '%1$s'
          succeeded: 1
          conditions:
          - {type: SuccessCriteriaMet, status: 'True', lastTransitionTime: '%1$s'}
          - {type: Complete, status: 'True', lastTransitionTime: '%1$s'}
        """.formatted(now))).status()));
  }

  /** Nobody measures, so an autoscaler only keeps to its limits. */
  @Seeds(3)
  void scaled_controllers_keep_to_their_limits(long seed) throws InterruptedException {
    var key = world.create(ResourceTypes.REPLICATION_CONTROLLERS, "scaled", """
        metadata: {name: x}
        spec:
          replicas: 2
          selector: {app: x}
          template: {metadata: {labels: {app: x}}, spec: {containers: [{name: c, image: i}]}}
        """);
    client.create(ResourceTypes.HORIZONTAL_POD_AUTOSCALERS, key.namespace(), Yaml.object("""
        metadata: {name: x}
        spec: {scaleTargetRef: {apiVersion: v1, kind: ReplicationController, name: x}, minReplicas: 2, maxReplicas: 3}
        """));
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.REPLICATION_CONTROLLERS,
        ResourceTypes.HORIZONTAL_POD_AUTOSCALERS, ResourceTypes.PODS)) {
      storm.run(context -> new ReplicaController(ReplicaKind.REPLICATION_CONTROLLER, context));
      storm.run(AutoscaleController::new);
      int most = 5;
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        switch (random.nextInt(10)) {
          case 0 -> scale(key, 1 + random.nextInt(most));
          case 1 -> world.active(key.namespace()).stream().findAny().ifPresent(world::delete);
          case 2, 3 -> world.serve(key.namespace());
          default -> { }
        }
        int pods = world.active(key.namespace()).size();
        assertTrue(pods <= most + storm.lostCreations(), () -> pods + " pods");
        if (random.nextInt(50) == 0) {
          storm.outage(Duration.ofHours(1));
        }
      }
      scale(key, most);
      storm.calm("three pods", () -> world.serve(key.namespace()), () -> world.active(key.namespace()).size() == 3);
    }
  }

  private void scale(ObjectKey key, int replicas) {
    TestEnvironment.unlessLate(() -> client.patch(ResourceTypes.REPLICATION_CONTROLLERS, key,
        Patch.merge(Yaml.object("{spec: {replicas: " + replicas + "}}"))));
  }

  /** A pod that somebody wants to go is left alone for two minutes, whatever was the matter before. */
  @Seeds(3)
  void pods_that_were_spared_are_no_targets_and_others_are(long seed) throws InterruptedException {
    var pod = "{metadata: {name: x}, spec: {containers: [{name: c, image: i}]}}";
    var key = world.create(ResourceTypes.PODS, "spared", pod);
    var random = new SplittableRandom(seed);
    var patience = Duration.ofMinutes(2);
    try (var storm = new Storm(api, seed, ResourceTypes.PODS)) {
      storm.run(StaleDisruptionController::new);
      var targetUntil = storm.now();
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        boolean isTarget = isTarget(key);
        assertTrue(isTarget || !storm.now().isBefore(targetUntil), "spared too early");
        switch (random.nextInt(10)) {
          case 0, 1, 2 -> {
            if (!isTarget) {
              aim(key, storm);
              targetUntil = storm.now().plus(patience).minusSeconds(10);
            }
          }
          case 3 -> {
            TestEnvironment.unlessLate(
                () -> client.delete(ResourceTypes.PODS, key, Deletion.defaults().graceSeconds(0)));
            client.create(ResourceTypes.PODS, key.namespace(), Yaml.object(pod));
            targetUntil = storm.now();
          }
          default -> { }
        }
        if (random.nextInt(10) == 0) {
          storm.outage(Duration.ofSeconds(random.nextInt(240)));
        }
      }
      aim(key, storm);
      storm.calm("a pod that was spared", () -> { }, () -> !isTarget(key));
    }
  }

  private boolean isTarget(ObjectKey pod) {
    return States.isTrue(client.get(ResourceTypes.PODS, pod), "DisruptionTarget");
  }

  private void aim(ObjectKey pod, Storm storm) {
    client.patch(ResourceTypes.PODS, pod, Patch.strategic(Yaml.node("""
        status: {conditions: [{type: DisruptionTarget, status: 'True', reason: Test, lastTransitionTime: '%s'}]}
        """.formatted(Times.seconds(storm.now())))).status());
  }
}

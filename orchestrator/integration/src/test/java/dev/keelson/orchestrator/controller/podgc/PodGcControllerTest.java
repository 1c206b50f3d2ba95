package dev.keelson.orchestrator.controller.podgc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.Rounds;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.live.Undeletable;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodGcControllerTest {
  @TempDir
  private Path directory;

  @Test
  void a_pod_that_may_not_go_does_not_hold_the_others_back() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      for (var name : List.of("a", "held", "z")) {
        client.create(ResourceTypes.PODS, "default", Yaml.object("""
            metadata: {name: %s, namespace: default}
            spec: {nodeName: gone, containers: [{name: c, image: i}]}
            """.formatted(name)));
      }
      api.run("pod-garbage-collector", 1, context -> new PodGcController(
          Undeletable.context(context, pod -> pod.name().equals("held")), Duration.ZERO));
      new Eventually(api, ResourceTypes.PODS).that(() -> "still there",
          () -> client.list(ResourceTypes.PODS, Selection.ALL).items().size() == 1);
    }
  }

  @Test
  void a_deleted_pod_without_a_node_fails_so_that_its_job_can_count_it() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      var key = ObjectKey.of(client.create(ResourceTypes.PODS, "default", Yaml.object("""
          metadata: {name: p, finalizers: [batch.kubernetes.io/job-tracking]}
          spec: {containers: [{name: c, image: i}]}
          """)));
      client.delete(ResourceTypes.PODS, key, Deletion.defaults());
      api.run("pod-garbage-collector", 1, PodGcController::new);
      new Eventually(api, ResourceTypes.PODS).that(() -> "never failed",
          () -> client.get(ResourceTypes.PODS, key).at("/status/phase").asText().equals("Failed"));
    }
  }

  @Test
  void all_pods_are_checked_again_only_after_a_change_that_can_make_garbage() {
    try (var api = LiveApi.start(directory)) {
      api.admin().create(ResourceTypes.NODES, "", Yaml.object("metadata: {name: there}"));
      var context = api.context("pod-garbage-collector", 1);
      var rounds = new Rounds(new PodGcController(context), context.informers());
      context.informers().synced().join();
      assertEquals(1, rounds.next().size());
      assertEquals(List.of(), rounds.next());

      api.admin().delete(ResourceTypes.NODES, ObjectKey.of("there"), Deletion.defaults());

      new Eventually(api, ResourceTypes.NODES).that(() -> "not due", () -> !rounds.next().isEmpty());
    }
  }

  @Test
  void pods_of_a_node_that_is_gone_are_removed_and_no_others() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      client.create(ResourceTypes.NODES, "", Yaml.object("metadata: {name: there}"));
      for (var node : List.of("there", "gone")) {
        client.create(ResourceTypes.PODS, "default", Yaml.object("""
            metadata: {name: on-%s, namespace: default}
            spec: {nodeName: %s, containers: [{name: c, image: i}]}
            """.formatted(node, node)));
      }
      api.run("pod-garbage-collector", 1, context -> new PodGcController(context, Duration.ZERO));
      new Eventually(api, ResourceTypes.PODS).that(() -> "still there",
          () -> client.list(ResourceTypes.PODS, Selection.ALL).items().size() == 1);
      assertEquals(List.of("on-there"),
          client.list(ResourceTypes.PODS, Selection.ALL).items().stream().map(Metadata::name).toList());
    }
  }
}

package dev.keelson.agent.pod.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LostPodsTest {
  private final List<ObjectNode> pods = new ArrayList<>();
  private final Map<String, Pod> patches = new HashMap<>();
  private Optional<Refusal> refusal = Optional.empty();

  private final LostPods lost = new LostPods(new UnsupportedApi() {
    @Override
    public ListResult list(ResourceType type, Selection selection) {
      assertEquals(Selection.ofFields("spec.nodeName=n1"), selection);
      return new ListResult(pods, "7");
    }

    @Override
    public ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
      assertEquals("status", patch.subresource());
      var body = (ObjectNode) patch.body();
      patches.put(key.name(), Pod.of(body));
      if (refusal.isPresent()) {
        throw refusal.get();
      }
      return body;
    }
  }, "n1", () -> Instant.EPOCH);

  private void add(String name, String ready) {
    var pod = Pod.create();
    pod.editMetadata().setNamespace("default").setName(name).setResourceVersion("7");
    pod.editStatus().editConditions().add(PodCondition.empty().setType("Ready").setStatus(ready));
    pods.add(pod.tree());
  }

  @Test
  void marks_the_ready_pods_that_do_not_run_so_that_their_next_report_is_written() {
    add("lost", "True");
    add("unready", "False");
    add("running", "True");
    lost.markUnready(lost.listAll().stream().filter(pod -> !pod.name().equals("running")).toList());

    assertEquals(Set.of("lost"), patches.keySet());
    assertTrue(patches.values().stream()
        .allMatch(patch -> Report.isMarkedUnready(patch) && patch.metadata().resourceVersion().equals("7")));
  }

  @ParameterizedTest
  @CsvSource({"CONFLICT, 2", "NOT_FOUND, 2", "UNKNOWN, 1"})
  void skips_a_pod_that_has_changed_and_gives_up_at_any_other_refusal(Reason reason, int attempts) {
    add("a", "True");
    add("b", "True");
    refusal = Optional.of(new Refusal(reason, "refused"));
    lost.markUnready(lost.listAll());

    assertEquals(attempts, patches.size());
  }
}

package dev.keelson.agent.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FencedHandoverTest {
  private final Node own =
      Node.of(Yaml.object("{metadata: {name: a}, spec: {taints: [{key: node.kubernetes.io/not-ready}]}}"));
  private final Node other =
      Node.of(Yaml.object("{metadata: {name: b}, status: {conditions: [{type: Ready, status: 'True'}]}}"));
  private final List<Deletion> deletions = new ArrayList<>();
  private final FencedHandover handover = new FencedHandover(new UnsupportedApi() {
    @Override
    public ObjectNode get(ResourceType type, ObjectKey key) {
      if (key.name().equals("silent")) {
        throw new Unreachable("no response", new IOException());
      }
      return Yaml.object(type.equals(ResourceTypes.PERSISTENT_VOLUME_CLAIMS) ? "spec: {volumeName: " + key.name() + "}"
          : """
          spec: {nodeAffinity: {required: {nodeSelectorTerms:
            [{matchFields: [{key: metadata.name, operator: In, values: [%s]}]}]}}}""".formatted(key.name()));
    }

    @Override
    public void delete(ResourceType type, ObjectKey key, Deletion deletion) {
      deletions.add(deletion);
    }
  }, (_, _, _, _) -> {}, () -> List.of(own, other));

  private static Pod pod(String fencing, String owner) {
    return Pod.of(Yaml.object("""
        metadata: {namespace: ns, name: db, uid: u, resourceVersion: '7', annotations: {keelson.dev/fencing: '%s'},
          ownerReferences: [{kind: %s, name: db, controller: true}]}
        spec: {nodeName: a}""".formatted(fencing, owner)));
  }

  @Test
  void only_the_version_that_has_stopped_is_deleted_and_not_by_force() {
    handover.release(pod("true", "StatefulSet"));
    assertEquals(List.of(Deletion.defaults().ifUid("u").ifVersion("7")), deletions);
  }

  @Test
  void the_deletion_waits_until_the_scheduler_avoids_the_node() {
    own.editSpec().setTaints(List.of());
    handover.release(pod("true", "StatefulSet"));
    assertEquals(List.of(), deletions);
    assertTrue(handover.shouldMove(pod("true", "StatefulSet")));
  }

  /** A claim has the name of the node that can use its volume. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true  | volumes: [{persistentVolumeClaim: {claimName: b}}]
      false | volumes: [{persistentVolumeClaim: {claimName: a}}]
      false | nodeSelector: {disk: fast}
      true  | tolerations: [{key: node.kubernetes.io/not-ready, effect: NoExecute, tolerationSeconds: 300}]
      false | tolerations: [{key: node.kubernetes.io/not-ready, effect: NoExecute}]
      false | tolerations: [{operator: Exists, effect: NoSchedule}]
      """)
  void a_pod_moves_only_if_it_fits_another_node_and_avoids_this_one(boolean moves, String spec) {
    var pod = pod("true", "StatefulSet").setSpec(PodSpec.of(Yaml.object(spec)).setNodeName("a"));
    handover.release(pod);
    assertEquals(moves ? 1 : 0, deletions.size());
    assertEquals(moves, handover.shouldMove(pod));
  }

  @Test
  void a_pod_is_not_deleted_while_its_volumes_are_unknown() {
    var spec = PodSpec.of(Yaml.object("{nodeName: a, volumes: [{persistentVolumeClaim: {claimName: silent}}]}"));
    handover.release(pod("true", "StatefulSet").setSpec(spec));
    assertEquals(List.of(), deletions);
  }

  @Test
  void pods_stay_that_are_not_fenced_or_have_nowhere_to_go() {
    assertFalse(handover.shouldMove(pod("false", "StatefulSet")));
    assertFalse(handover.shouldMove(pod("true", "DaemonSet")));
    other.editSpec().setUnschedulable(true);
    handover.release(pod("true", "StatefulSet"));
    assertEquals(List.of(), deletions);
  }
}

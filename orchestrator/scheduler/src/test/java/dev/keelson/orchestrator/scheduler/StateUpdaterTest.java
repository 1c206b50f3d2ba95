package dev.keelson.orchestrator.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.plugin.resource.NodeResourcesFit;
import dev.keelson.orchestrator.scheduler.queue.SchedulingQueue;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterState;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class StateUpdaterTest {
  private static final ObjectKey VIP = new ObjectKey("default", "vip");
  private static final Instant NOW = Instant.EPOCH;

  private final Map<ObjectKey, ObjectNode> pods = new HashMap<>();
  private final ClusterState state = new ClusterState();
  private final SchedulingQueue queue =
      new SchedulingQueue(new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10)));
  private final StateUpdater observation = new StateUpdater(
      new Lister<>(Pod.TYPE, new Known(pods)), new Lister<>(Node.TYPE, new Known(Map.of())), state, queue, _ -> true);

  private record Known(Map<ObjectKey, ObjectNode> objects) implements Indexer {
    @Override
    public Optional<ObjectNode> get(ObjectKey key) {
      return Optional.ofNullable(objects.get(key));
    }

    @Override
    public List<ObjectNode> all() {
      return List.copyOf(objects.values());
    }

    @Override
    public List<ObjectNode> inNamespace(String namespace) {
      return all();
    }

    @Override
    public List<ObjectNode> controlledBy(String ownerUid) {
      return List.of();
    }
  }

  /** A pod that waits for room which is made for it on a node; on none when empty. */
  private void seeVip(String nominatedNode) {
    pods.put(VIP, Yaml.object("""
        {metadata: {name: vip, namespace: default, uid: uid-vip}, status: {nominatedNodeName: '%s'},
         spec: {priority: 9, containers: [{name: c, image: i}]}}""".formatted(nominatedNode)));
    observation.syncPod(VIP, NOW);
  }

  @Test
  void room_that_was_made_for_a_pod_is_for_others_when_it_is_gone() {
    queue.put(Given.pod("p", "cpu: 1", ""), NOW);
    queue.poll(NOW);
    queue.parkUnschedulable("uid-p", Set.of(), NOW);
    seeVip("n1");
    pods.remove(VIP);
    observation.syncPod(VIP, NOW);
    assertEquals(Optional.of("uid-p"), queue.poll(NOW.plusSeconds(2)).map(queued -> queued.pod().uid()));
  }

  @Test
  void a_nomination_ends_when_it_is_taken_back() {
    seeVip("n1");
    assertEquals(Optional.of("n1"), state.nominatedNode("uid-vip"));
    seeVip("");
    assertEquals(Optional.empty(), state.nominatedNode("uid-vip"));
  }

  @Test
  void a_waiting_pod_is_tried_again_when_the_node_has_shrunk_another() {
    var pod = """
        {metadata: {name: vip, namespace: default, uid: uid-vip},
         spec: {nodeName: n1, containers: [{name: c, resources: {requests: {cpu: '%d'}}}]},
         status: {containerStatuses: [{name: c, resources: {requests: {cpu: '%d'}}}]}}""";
    pods.put(VIP, Yaml.object(pod.formatted(4, 4)));
    observation.syncPod(VIP, NOW);
    queue.put(Given.pod("p", "cpu: 1", ""), NOW);
    queue.poll(NOW);
    queue.parkUnschedulable("uid-p",
        Given.USUAL.filters().stream().filter(NodeResourcesFit.class::isInstance).collect(Collectors.toSet()), NOW);
    for (int actual : new int[] {4, 1}) {
      pods.put(VIP, Yaml.object(pod.formatted(1, actual)));
      observation.syncPod(VIP, NOW);
      assertEquals(actual == 1, queue.poll(NOW.plusSeconds(2)).isPresent());
    }
  }
}

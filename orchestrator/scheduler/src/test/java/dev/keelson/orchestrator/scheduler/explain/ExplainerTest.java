package dev.keelson.orchestrator.scheduler.explain;

import static dev.keelson.orchestrator.scheduler.Given.USUAL;
import static dev.keelson.orchestrator.scheduler.Given.cluster;
import static dev.keelson.orchestrator.scheduler.Given.node;
import static dev.keelson.orchestrator.scheduler.Given.pod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.scheduler.Given;
import dev.keelson.orchestrator.scheduler.RandomCluster;
import dev.keelson.orchestrator.scheduler.ReferenceFilters;
import dev.keelson.orchestrator.scheduler.explain.Explanation.Failure;
import dev.keelson.orchestrator.scheduler.explain.Explanation.Group;
import dev.keelson.orchestrator.scheduler.explain.Explanation.State;
import dev.keelson.orchestrator.scheduler.place.Placement;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodsOnly;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeTopology;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.node.Taint;
import dev.keelson.orchestrator.status.Remedy;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ExplainerTest {
  private static final String TAINTS = "taints: [{key: a, value: b, effect: NoSchedule}, {key: c, effect: NoExecute}]";

  private static Explanation explain(PodInfo pod, NodeInfo... nodes) {
    return Explainer.inFull(pod, cluster(nodes), USUAL);
  }

  private static NodeInfo running(NodeInfo node, PodInfo pod) {
    return node.plus(pod.on(node.name()));
  }

  private static List<String> remedies(Explanation explanation) {
    return explanation.options().getFirst().remedies().stream().map(Remedy::text).toList();
  }

  private static List<String> details(Explanation explanation) {
    return explanation.matrix().groups().getFirst().failures().stream().map(Failure::detail).toList();
  }

  @Test
  void the_advice_names_the_closest_node_and_the_largest_request_that_fits() {
    var nodes = new NodeInfo[] {running(node("n1", ""), pod("a", "cpu: 3", "")),
        running(node("n2", ""), pod("b", "cpu: 2500m", ""))};
    var explanation = explain(pod("p", "cpu: 2", ""), nodes);
    assertEquals("No node can run this pod: not enough free CPU", explanation.headline());
    assertEquals(List.of("Requests 2 CPUs; 1500m of 4 CPUs is free"), details(explanation));
    assertEquals(List.of("Request at most 1500m CPU, or free 500m CPU on n2."), remedies(explanation));
    assertEquals("n2", Given.outcome(pod("p", "cpu: 1500m", ""), cluster(nodes)));
  }

  @Test
  void memory_is_rounded_so_that_the_advice_holds() {
    var node = running(node("n", "cpu: 1, memory: 1049000Ki, pods: 9", ""), pod("a", "memory: 512Mi", ""));
    assertEquals(List.of("Request at most 512Mi memory, or free 88Mi memory on n."),
        remedies(explain(pod("p", "memory: 600Mi", ""), node)));
    assertEquals(List.of("Request at most 512Mi memory, or add a node with at least 2Gi memory."),
        remedies(explain(pod("p", "memory: 2Gi", ""), node)));
  }

  @Test
  void every_filter_is_asked_and_every_taint_is_named() {
    var port = "initContainers: [{name: s, restartPolicy: Always, ports: [{hostPort: 80}]}]";
    var node = node("n", "cpu: 1, pods: 1", "labels=disk: hdd; spec=unschedulable: true, " + TAINTS);
    assertEquals(List.of("Uncordon n.",
        "Add a toleration for a=b, or remove that taint from n.",
        "Add a toleration for c, or remove that taint from n.",
        "Label n to match disk=ssd, or change the pod's nodeSelector.",
        "Change the hostPort 80, or move default/other off n.",
        "Remove 1 pod from n, or raise its pod limit."),
        remedies(explain(pod("p", "", "nodeSelector: {disk: ssd}, " + port), running(node, pod("other", "", port)))));
  }

  @Test
  void spread_and_affinity_give_their_counts() {
    var term = "labelSelector: {matchLabels: {app: web}}, topologyKey: zone";
    var pod = pod("p", "app: web", "", "topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: DoNotSchedule, "
        + term + "}], affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{" + term + "}]}}");
    var explanation = explain(pod, running(node("n1", "labels=zone: a"), pod("w", "app: web", "", "")),
        node("n2", "labels=zone: b; spec=unschedulable: true"));
    assertEquals(List.of("Matching pods: 1 in zone=a, global minimum 0, maxSkew 1",
        "Pods that match {app=web}: 1 in zone=a"),
        explanation.matrix().groups().getLast().failures().stream().map(Failure::detail).toList());
    assertTrue(explanation.details().getFirst().contains("The closest fit is n2: cordoned."));
  }

  @Test
  void room_that_is_reserved_for_a_nominated_pod_is_not_free() {
    var plain = cluster(node("n", ""));
    var snapshot = new Snapshot(plain.nodes(), plain.ordinals(),
        Map.of("n", List.of(pod("vip", "cpu: 3", "priority: 9"))), 0, plain.cluster());
    assertEquals(List.of("Requests 2 CPUs; 1 of 4 CPUs is free"),
        details(Explainer.inFull(pod("p", "cpu: 2", ""), snapshot, USUAL)));
  }

  @Test
  void a_missing_claim_and_a_cluster_without_nodes_are_named() {
    var pod = pod("p", "", "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]");
    var create = List.of("Create the PersistentVolumeClaim data, or correct the pod's claimName.");
    assertEquals(create, remedies(explain(pod, node("n", ""))));
    assertEquals(create, remedies(Explainer.restricted(pod, cluster(node("n", "")), USUAL)));
    assertEquals("The cluster has no nodes", explain(pod).headline());
  }

  @Test
  void a_missing_storage_class_is_named_and_the_advice_concerns_no_node() {
    var pod = pod("p", "", "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]");
    var explanation = Explainer.inFull(pod, Given.snapshot(List.of(node("n", "")), new PodsOnly() {
      @Override
      public ClusterObjects.Claim claim(String namespace, String name) {
        return new ClusterObjects.Claim.Unbound(Optional.of("fast"));
      }
    }), USUAL);
    assertEquals("No node can run this pod: the StorageClass fast does not exist", explanation.headline());
    assertEquals(
        List.of("Create the StorageClass fast, or replace the claim data with one that names an existing class."),
        remedies(explanation));
    assertEquals("", explanation.options().getFirst().node());
  }

  @Test
  void a_claim_that_waits_for_its_provisioner_or_for_storage_is_named() {
    var pod = pod("p", "", "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]");
    Function<VolumeTopology, Explanation> withCapacity = capacity -> Explainer.inFull(pod,
        Given.snapshot(List.of(node("n", "")), new PodsOnly() {
          @Override
          public ClusterObjects.Claim claim(String namespace, String name) {
            return new ClusterObjects.Claim.Waiting(List.of(), VolumeTopology.EVERYWHERE, "example.com", 1, "n");
          }

          @Override
          public VolumeTopology capacityFor(String namespace, String claim) {
            return capacity;
          }
        }), USUAL);
    assertEquals(List.of("If this lasts, read the events of the claim data, and check that example.com is running."),
        remedies(withCapacity.apply(VolumeTopology.EVERYWHERE)));
    assertEquals("No node can run this pod: not enough free storage",
        withCapacity.apply(VolumeTopology.NOWHERE).headline());
  }

  @Test
  void a_restricted_explanation_has_no_names_or_numbers_of_nodes() {
    var busy = running(node("secret-1", ""), pod("secret-pod", "cpu: 3300m", ""));
    var explanation = Explainer.restricted(pod("p", "cpu: 2", ""),
        cluster(busy, node("secret-2", "cpu: 1, pods: 0", "spec=" + TAINTS)), USUAL);
    assertEquals(List.of("Request less than 2 CPUs, delete other pods, or add a node.", "Add a toleration for a=b."),
        remedies(explanation));
    assertFalse(explanation.toString().matches(".*(secret|700m|Too many).*"), explanation.toString());
  }

  @Test
  void five_thousand_nodes_give_a_small_response() {
    var like = node("n", "").facts();
    var nodes = IntStream.range(0, 5_000).mapToObj(i -> NodeInfo.empty(new NodeFacts("n" + i, Map.of(),
        i < 4_000 ? List.of() : List.of(new Taint("k" + i, "", TaintEffect.NO_SCHEDULE)), false, like.allocatable(),
        like.podsMax(), Map.of(), Set.of()))).toList();
    var explanation = Explainer.inFull(pod("p", "cpu: 5", ""), Given.snapshot(nodes, ClusterObjects.NOTHING), USUAL);
    var groups = explanation.matrix().groups();
    assertEquals(4_000, groups.getFirst().nodes());
    assertEquals(5_000, groups.stream().mapToInt(Group::nodes).sum() + explanation.matrix().omitted());
    assertTrue(explanation.toString().length() < 15_000);
  }

  @Test
  void verdicts_agree_with_the_reference_and_restricted_counts_with_the_event() {
    int blocked = 0;
    for (int seed = 0; seed < 20; seed++) {
      var random = new RandomCluster(seed);
      var nodes = new ArrayList<>(random.nodes(1 + seed % 6));
      for (int i = 0; i < 15; i++) {
        var pod = random.pod();
        var snapshot = Given.snapshot(nodes, ClusterObjects.NOTHING);
        for (var group : Explainer.inFull(pod, snapshot, USUAL).matrix().groups()) {
          var node = snapshot.node(group.names().getFirst()).orElseThrow();
          assertEquals(ReferenceFilters.fits(pod, node, nodes), group.failures().isEmpty(), "seed " + seed);
        }
        var restricted = Explainer.restricted(pod, snapshot, USUAL);
        switch (Given.place(pod, snapshot)) {
          case Placement.On(var node, var _, var _) -> {
            assertEquals(State.WAITING, restricted.state());
            nodes.set(nodes.indexOf(node), running(node, pod));
          }
          case Placement.Nowhere(var diagnosis) -> {
            blocked++;
            assertEquals(diagnosis.text(), restricted.reasons().stream()
                .map(reason -> reason.nodes() + " " + reason.message()).sorted()
                .collect(Collectors.joining(", ", "0/" + nodes.size() + " nodes are available: ", ".")));
          }
        }
      }
    }
    assertTrue(blocked > 50);
  }
}

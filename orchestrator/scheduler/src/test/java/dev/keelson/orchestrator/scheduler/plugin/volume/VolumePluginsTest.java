package dev.keelson.orchestrator.scheduler.plugin.volume;

import static dev.keelson.orchestrator.scheduler.Given.node;
import static dev.keelson.orchestrator.scheduler.Given.outcome;
import static dev.keelson.orchestrator.scheduler.Given.pod;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.scheduler.Given;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects.Claim;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeTopology;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeTerm;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class VolumePluginsTest {
  private static final String NONE = "0/1 nodes are available: 1 ";

  /** Claims by name; one called {@code exclusive} is for one pod at a time. */
  private record World(Map<String, Claim> claims, Map<String, Integer> attachmentsMax) implements ClusterObjects {
    @Override
    public Optional<DeviceObjects> devices() {
      return Optional.empty();
    }

    @Override
    public Optional<LabelSelector> siblings(PodInfo pod) {
      return Optional.empty();
    }

    @Override
    public Map<String, String> namespaceLabels(String namespace) {
      return Map.of();
    }

    @Override
    public Claim claim(String namespace, String name) {
      return claims.getOrDefault(name, new Claim.Missing());
    }

    @Override
    public boolean isExclusive(String namespace, String claim) {
      return claim.equals("exclusive");
    }

    @Override
    public Map<String, Integer> attachmentsMax(String node) {
      return attachmentsMax;
    }
  }

  private static Snapshot cluster(Map<String, Claim> claims, NodeInfo... nodes) {
    return Given.snapshot(List.of(nodes), new World(claims, Map.of("csi.example.com", 1)));
  }

  private static PodInfo user(String name, String... claims) {
    var volumes = List.of(claims).stream()
        .map(claim -> "{name: %s, persistentVolumeClaim: {claimName: %s}}".formatted(claim, claim)).toList();
    return pod(name, "", "volumes: " + volumes);
  }

  private static VolumeTopology on(String node) {
    return new VolumeTopology(Optional.of(List.of(
        new NodeTerm(LabelSelector.parse("kubernetes.io/hostname=" + node), LabelSelector.EVERYTHING))));
  }

  private static VolumeFacts volume(String name, VolumeTopology reach) {
    return new VolumeFacts(name, reach, Map.of(), Optional.empty());
  }

  private static Claim waiting(long bytes, VolumeTopology made, String selectedNode, VolumeFacts... free) {
    return new Claim.Waiting(List.of(free), made, "csi.other.com", bytes, selectedNode);
  }

  @Test
  void a_pod_goes_where_its_volume_is_or_can_be_made() {
    var a = node("a", "");
    var b = node("b", "");
    assertEquals("b", outcome(user("p", "c"), cluster(Map.of("c", new Claim.Bound(volume("v", on("b")))), a, b)));
    assertEquals("b", outcome(user("p", "c"),
        cluster(Map.of("c", waiting(1, VolumeTopology.NOWHERE, "", volume("v", on("b")))), a, b)));
    assertEquals("a", outcome(user("p", "c"), cluster(Map.of("c", waiting(1, on("a"), "")), a, b)));
    assertEquals("b", outcome(user("p", "c"), cluster(Map.of("c", waiting(1, VolumeTopology.EVERYWHERE, "b")), a, b)));
    assertEquals(NONE + "node(s) didn't find available persistent volumes to bind.",
        outcome(user("p", "c"), cluster(Map.of("c", waiting(1, VolumeTopology.NOWHERE, "")), a)));
  }

  @Test
  void two_claims_do_not_get_the_same_volume_and_the_smaller_one_takes_the_smaller() {
    var small = volume("small", VolumeTopology.EVERYWHERE);
    var large = volume("large", VolumeTopology.EVERYWHERE);
    var claims = Map.of(
        "much", waiting(9, VolumeTopology.NOWHERE, "", large), "few",
        waiting(1, VolumeTopology.NOWHERE, "", small, large));
    var waiting = VolumeChoice.waiting(user("p", "much", "few"), new World(claims, Map.of()));
    assertEquals(Optional.of(new VolumeChoice(Map.of("few", "small", "much", "large"), Set.of())),
        VolumeChoice.on(node("n", "").facts(), waiting));

    var both = Map.of("a", waiting(1, VolumeTopology.NOWHERE, "", large), "b",
        waiting(1, VolumeTopology.NOWHERE, "", large));
    assertEquals(NONE + "node(s) didn't find available persistent volumes to bind.",
        outcome(user("p", "a", "b"), cluster(both, node("n", ""))));
  }

  @Test
  void a_claim_for_one_pod_is_used_by_one_in_the_whole_cluster() {
    var claims = Map.<String, Claim>of("exclusive", new Claim.Bound(volume("v", VolumeTopology.EVERYWHERE)));
    var busy = node("busy", "").plus(user("first", "exclusive").on("busy"));
    assertEquals("0/2 nodes are available: 2 node has pod using PersistentVolumeClaim with the same name and"
        + " ReadWriteOncePod access mode.", outcome(user("second", "exclusive"), cluster(claims, busy, node("n", ""))));
  }

  @Test
  void a_disk_is_on_one_node_unless_all_only_read_it() {
    var disk = "volumes: [{name: d, gcePersistentDisk: {pdName: d, readOnly: %s}}]";
    var busy = node("busy", "").plus(pod("first", "", disk.formatted(true)).on("busy"));
    assertEquals("busy", outcome(pod("second", "", disk.formatted(true)), cluster(Map.of(), busy)));
    assertEquals(NONE + "node(s) had no available disk.",
        outcome(pod("second", "", disk.formatted(false)), cluster(Map.of(), busy)));
  }

  @Test
  void a_node_takes_so_many_volumes_of_a_driver_and_shared_ones_count_once() {
    var claims = Map.<String, Claim>of("a", attached("1"), "b", attached("2"));
    var busy = node("busy", "").plus(user("first", "a").on("busy"));
    assertEquals("busy", outcome(user("second", "a"), cluster(claims, busy)));
    assertEquals(NONE + "node(s) exceed max volume count.", outcome(user("second", "b"), cluster(claims, busy)));
  }

  private static Claim attached(String handle) {
    return new Claim.Bound(new VolumeFacts(
        "v" + handle, VolumeTopology.EVERYWHERE, Map.of(), Optional.of(new Attachment("csi.example.com", handle))));
  }

  @Test
  void a_volume_of_a_zone_is_used_there_if_there_are_zones() {
    var zone = "topology.kubernetes.io/zone";
    var claims = Map.<String, Claim>of("c", new Claim.Bound(
        new VolumeFacts("v", VolumeTopology.EVERYWHERE, Map.of(zone, Set.of("a", "b")), Optional.empty())));
    assertEquals("here", outcome(user("p", "c"),
        cluster(claims, node("there", "labels=" + zone + ": c"), node("here", "labels=" + zone + ": b"))));
    assertEquals("anywhere", outcome(user("p", "c"), cluster(claims, node("anywhere", ""))));
    assertEquals(NONE + "node(s) had no available volume zone.",
        outcome(user("p", "c"), cluster(claims, node("there", "labels=" + zone + ": c"))));
  }
}

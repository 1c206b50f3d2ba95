package dev.keelson.orchestrator.scheduler.plugin.volume;

import static dev.keelson.orchestrator.scheduler.Given.node;
import static dev.keelson.orchestrator.scheduler.Given.outcome;
import static dev.keelson.orchestrator.scheduler.Given.pod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.scheduler.Given;
import dev.keelson.orchestrator.scheduler.place.Placement;
import dev.keelson.orchestrator.scheduler.place.RandomChoice;
import dev.keelson.orchestrator.scheduler.preempt.Preemption;
import dev.keelson.orchestrator.scheduler.preempt.PreemptionPlan;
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
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class VolumePluginsTest {
  private static final String NONE = "0/1 nodes are available: 1 ";

  /** Claims by name; one called {@code exclusive} is for one pod at a time. */
  private record World(Map<String, Claim> claims, Map<String, Integer> attachmentsMax, Set<Attachment> attached)
      implements ClusterObjects {
    World(Map<String, Claim> claims, Map<String, Integer> attachmentsMax) {
      this(claims, attachmentsMax, Set.of());
    }

    @Override
    public Set<Attachment> attachedTo(String node) {
      return attached;
    }

    /** A claim called {@code huge} has room only on the node {@code b}. */
    @Override
    public VolumeTopology capacityFor(String namespace, String claim) {
      return claim.equals("huge") ? on("b") : VolumeTopology.EVERYWHERE;
    }

    @Override
    public long localBytesNeeded(String namespace, String claim) {
      return claim.startsWith("sized") ? 10 : 0;
    }

    @Override
    public long freeLocalBytes(String node) {
      return node.equals("b") ? 20 : 19;
    }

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
    public boolean isReplicated(String namespace, String claim) {
      return claim.equals("replicated");
    }

    @Override
    public Optional<Attachment> attachment(String namespace, String claim) {
      return claims.get(claim) instanceof Claim.Bound(var volume) ? volume.attachment() : Optional.empty();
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
    assertEquals("0/2 nodes are available: 2 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod"
        + " access mode already in-use by another pod.",
        outcome(user("second", "exclusive"), cluster(claims, busy, node("n", ""))));
  }

  @Test
  void the_pods_of_a_replicated_claim_share_a_node() {
    var claims = Map.<String, Claim>of("replicated", new Claim.Bound(volume("v", VolumeTopology.EVERYWHERE)));
    var busy = node("busy", "").plus(user("first", "replicated").on("busy"));
    assertEquals("busy", outcome(user("second", "replicated"), cluster(claims, node("a", ""), busy, node("z", ""))));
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

  @Test
  void capacity_matters_only_for_volumes_that_have_to_be_provisioned() {
    var claims = Map.of("huge", waiting(1, VolumeTopology.EVERYWHERE, ""));
    assertEquals("b", outcome(user("p", "huge"), cluster(claims, node("a", ""), node("b", ""))));
    assertEquals(NONE + "node(s) did not have enough free storage.",
        outcome(user("p", "huge"), cluster(claims, node("a", ""))));
    assertEquals("a", outcome(user("p", "huge"),
        cluster(Map.of("huge", waiting(1, VolumeTopology.EVERYWHERE, "", volume("v", on("a")))), node("a", ""))));
  }

  @Test
  void inline_azure_disks_count_towards_the_limit_of_their_driver() {
    var disk = "volumes: [{name: d, azureDisk: {kind: Managed, diskURI: %s}}]";
    var busy = Given.snapshot(List.of(node("n", "").plus(pod("first", "", disk.formatted("a")).on("n"))),
        new World(Map.of(), Map.of("disk.csi.azure.com", 1)));
    assertEquals("n", outcome(pod("second", "", disk.formatted("a")), busy));
    assertEquals(NONE + "node(s) exceed max volume count.", outcome(pod("second", "", disk.formatted("b")), busy));
  }

  @Test
  void preemption_frees_a_place_and_then_waits_until_the_volume_is_detached() {
    var world = new World(Map.of("a", attached("1"), "b", attached("2")), Map.of("csi.example.com", 1),
        Set.of(new Attachment("csi.example.com", "1")));
    var high = pod("high", "", "priority: 9, volumes: [{name: v, persistentVolumeClaim: {claimName: b}}]");
    var busy = Given.snapshot(List.of(node("n", "").plus(user("low", "a").on("n"))), world);
    assertEquals("n", ((PreemptionPlan.Evict) preempt(high, busy)).node());

    var detaching = Given.snapshot(List.of(node("n", "")), world);
    assertEquals(NONE + "node(s) exceed max volume count.", outcome(high, detaching));
    assertEquals(new PreemptionPlan.NoEviction("not eligible due to a terminating pod on the nominated node.", true),
        preempt(high.nominatedFor("n"), detaching));
    assertEquals("n", outcome(user("again", "a"), detaching));
  }

  private static PreemptionPlan preempt(PodInfo pod, Snapshot snapshot) {
    var diagnosis = ((Placement.Nowhere) Given.place(pod, snapshot)).diagnosis();
    return Preemption.plan(pod, snapshot, Given.USUAL, diagnosis, List.of(),
        new RandomChoice(0, new SplittableRandom(1)));
  }

  @Test
  void the_beta_zone_label_of_a_volume_is_compared_with_the_current_label_of_a_node() {
    var claims = Map.<String, Claim>of("c", new Claim.Bound(new VolumeFacts("v", VolumeTopology.EVERYWHERE,
        Map.of("failure-domain.beta.kubernetes.io/zone", Set.of("a")), Optional.empty())));
    var zone = "labels=topology.kubernetes.io/zone: ";
    assertEquals("n", outcome(user("p", "c"), cluster(claims, node("n", zone + "a"))));
    assertEquals(NONE + "node(s) had no available volume zone.",
        outcome(user("p", "c"), cluster(claims, node("n", zone + "b"))));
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

  @Test
  void the_sized_claims_of_a_pod_must_fit_on_its_node_together() {
    var claim = waiting(10, VolumeTopology.EVERYWHERE, "");
    var claims = Map.of("sized1", claim, "sized2", claim);
    var both = user("p", "sized1", "sized2");
    assertEquals("a", outcome(user("p", "sized1"), cluster(claims, node("a", ""))));
    assertEquals(NONE + VolumeBinding.NO_CAPACITY + ".", outcome(both, cluster(claims, node("a", ""))));
    assertEquals("b", outcome(both, cluster(claims, node("a", ""), node("b", ""))));
  }

  @Test
  void a_pod_waits_while_its_volume_is_moved() {
    var outcome = outcome(user("p", "c"), cluster(Map.of("c", new Claim.Held()), node("a", "")));
    assertTrue(outcome.contains("persistentvolumeclaim \"c\" is being moved or restored"), outcome);
  }
}

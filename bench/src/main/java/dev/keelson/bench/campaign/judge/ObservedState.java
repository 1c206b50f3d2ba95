package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.record.RequestStream.OUTSIDE;

import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.App;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.campaign.record.Records.Census;
import dev.keelson.bench.campaign.record.Records.Replica;
import dev.keelson.bench.campaign.record.Span;
import java.util.List;

/** The state of the cluster at one census: the running processes, the active faults, and what could reach what. */
record ObservedState(List<Integer> nodes, Census census, List<Span> faults) {
  /** Servers count as a majority once they listen for each other, but elect a leader and open their API later. */
  static final long SERVER_START = 15_000;

  /** Returns a moment for each census. A fault that falls between two censuses counts for the later one. */
  static List<ObservedState> allOf(Records records) {
    var nodes = Records.nodes(records.witness());
    return records.censuses().stream().map(census -> new ObservedState(nodes, census, records.spans().stream()
        .filter(span -> span.overlaps(census.time() - Judge.CENSUS_MILLIS, census.time())).toList())).toList();
  }

  long time() {
    return census.time();
  }

  boolean has(int machine, Kind... kinds) {
    return faults.stream().anyMatch(fault -> fault.machine() == machine && List.of(kinds).contains(fault.kind()));
  }

  boolean hasLoss() {
    return faults.stream().anyMatch(fault -> fault.kind() == Kind.LOSS);
  }

  boolean hosts(int node, App app) {
    return census.replicas().stream().anyMatch(replica -> replica.machine() == node && replica.app() == app);
  }

  boolean isAlone(int node) {
    return nodes.stream().noneMatch(peer -> peer != node && connects(node, peer, false));
  }

  boolean runs(int machine) {
    return !has(machine, Kind.POWER, Kind.PAUSE, Kind.HANG);
  }

  /** Whether a client could get a response from this replica, if its request were sent there. */
  boolean reaches(int client, Replica replica) {
    if (client == OUTSIDE) { // any node could announce the address
      return nodes.stream().anyMatch(node -> connects(OUTSIDE, node, false) && reaches(node, replica));
    }
    return census.replicas().contains(replica) && connects(client, replica.machine(), true);
  }

  /** Whether the machine can use a server that is part of a majority. */
  boolean hasQuorum(int machine) {
    return nodes.stream().anyMatch(server -> connects(machine, server, false) && votes(server) && census.servers()
        .stream().anyMatch(other -> !other.equals(server) && votes(other) && connects(server, other, false)));
  }

  /** Whether another node with a quorum can reach this node's pods, or it is the only such node. */
  boolean isReachable(int node) {
    var others = nodes.stream().filter(peer -> peer != node && isActive(peer)).toList();
    return others.isEmpty() ? hasQuorum(node) : others.stream().anyMatch(peer -> connects(peer, node, true));
  }

  /** The nodes on which a new pod could start and be reached. */
  List<Integer> usableNodes() {
    return nodes.stream().filter(node -> isActive(node) && isReachable(node)
        && !has(node, Kind.DISK_FREEZE, Kind.DISK_FULL, Kind.RUNTIME_FREEZE, Kind.DRAIN)).toList();
  }

  private boolean isActive(int node) {
    return hasQuorum(node) && !has(node, Kind.SHUTDOWN, Kind.HALT);
  }

  private boolean votes(int machine) {
    return census.servers().contains(machine) && !has(machine, Kind.DISK_FREEZE, Kind.DISK_FULL, Kind.DISK_DAMAGE);
  }

  /** Requests need both directions, so a one-way partition cuts as much as a full one. */
  boolean connects(int one, int other, boolean forPods) {
    return runs(one) && runs(other) && (one == other || faults.stream().noneMatch(
        fault -> (forPods || !fault.kind().affectsOnlyPodTraffic()) && cuts(fault, one, other)));
  }

  private static boolean cuts(Span fault, int one, int other) {
    boolean touches = fault.machine() == one || fault.machine() == other;
    return switch (fault.kind()) {
      case ISOLATE, FLAP, DEAF, MUTE, LINK, PODS_ISOLATE -> touches;
      case SPLIT -> touches && one != OUTSIDE && other != OUTSIDE;
      case PARTIAL, ONE_WAY, PODS_PARTIAL, PODS_ONE_WAY -> touches && (fault.peer() == one || fault.peer() == other);
      case POWER, SHUTDOWN, HALT, PAUSE, HANG, DISK_FREEZE, DISK_FULL, DISK_DAMAGE, RUNTIME_FREEZE, FIREWALL, LOSS,
          ROLLOUT, DRAIN, UPGRADE, RESTART -> false;
    };
  }
}

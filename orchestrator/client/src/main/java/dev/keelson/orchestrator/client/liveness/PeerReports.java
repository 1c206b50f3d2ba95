package dev.keelson.orchestrator.client.liveness;

import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What agents report, in the annotations of their nodes, about the pod network between them. */
public final class PeerReports {
  /**
   * An agent that accepts probes sets it to its node's {@link #bootMarker}. So it is invalid after an older agent or a
   * kubelet takes over, and while a machine that has booted still sets up its network.
   */
  public static final String LISTENING = "keelson.dev/pod-network-probe";

  /** The neighbours whose pods this node cannot reach, separated by commas. */
  public static final String UNREACHABLE = "keelson.dev/unreachable-nodes";

  /** The TCP port of the probe, at the gateway address of a node's pod network. */
  public static final int PORT = 8474;

  /** Bounds the probes of a node, and the reports about it. */
  public static final int NEIGHBOURS_MAX = 16;

  private PeerReports() {}

  public static String bootMarker(Node node) {
    var info = node.status().nodeInfo();
    return info.kubeletVersion() + "/" + info.bootID();
  }

  /**
   * Whether the node probes and is probed. Nodes behind NAT are excluded: they cannot reach nodes behind other routers,
   * and their uplinks fail too often.
   */
  public static boolean takesPart(Node node) {
    return node.annotation(LISTENING).equals(bootMarker(node)) && !NodeIps.isBehindNat(node);
  }

  /** Whether the node took part before its latest boot, and has not yet set up its pod network again. */
  public static boolean isBooting(Node node) {
    var listening = node.annotation(LISTENING);
    return !listening.equals(bootMarker(node)) && listening.startsWith(node.status().nodeInfo().kubeletVersion() + "/")
        && !NodeIps.isBehindNat(node);
  }

  /** The fields of a node that the other methods read. */
  public static List<Object> inputs(Node node) {
    return List.of(takesPart(node), isBooting(node), isReady(node), node.annotation(UNREACHABLE));
  }

  /** The nodes that {@code self} probes and reports on: all others, or those that follow it in a shuffled ring. */
  public static List<Node> neighbours(String self, Collection<Node> nodes) {
    long own = position(self);
    return nodes.stream().filter(node -> takesPart(node) && !node.name().equals(self))
        .map(node -> Map.entry(position(node.name()) - own, node))
        .sorted(Map.Entry.comparingByKey(Long::compareUnsigned)).limit(NEIGHBOURS_MAX)
        .map(Map.Entry::getValue).toList();
  }

  /** Hashes the name, because nodes with similar names are often in one rack, which fails as a whole. */
  private static long position(String name) {
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
  }

  /** Maps each Ready node that reports failures to the Ready nodes whose pods it cannot reach. */
  public static SortedMap<String, SortedSet<String>> unreachable(Collection<Node> nodes) {
    var reports = new TreeMap<String, SortedSet<String>>();
    var reporters = nodes.stream().filter(node -> !node.annotation(UNREACHABLE).isEmpty() && isVoter(node)).toList();
    var voters = reporters.isEmpty() ? Set.of()
        : nodes.stream().filter(PeerReports::isVoter).map(Node::name).collect(Collectors.toSet());
    for (var node : reporters) {
      Stream.of(node.annotation(UNREACHABLE).split(",", -1)).limit(NEIGHBOURS_MAX)
          .filter(name -> voters.contains(name) && !name.equals(node.name()))
          .forEach(name -> reports.computeIfAbsent(node.name(), _ -> new TreeSet<>()).add(name));
    }
    return reports;
  }

  /**
   * The Ready nodes whose pods the others cannot reach. An observer is healthy if it reaches at least half of its own
   * neighbours. A node is isolated if more than half of its observers are healthy and report it, or if all report it
   * and one is healthy. Each rule applies only while it concerns less than half of the cluster, unlike after an even
   * split.
   */
  public static SortedSet<String> isolated(Collection<Node> nodes) {
    long size = nodes.stream().filter(PeerReports::isVoter).count();
    long observers = Math.min(NEIGHBOURS_MAX, size - 1);
    var reports = unreachable(nodes).values();
    var votes = count(reports.stream().filter(names -> 2L * names.size() <= observers));
    var unanimous = count(reports.stream());
    unanimous.values().removeIf(count -> count < observers);
    return votes.entrySet().stream().filter(vote -> (2L * votes.size() < size && 2 * vote.getValue() > observers)
            || (2L * unanimous.size() < size && unanimous.containsKey(vote.getKey())))
        .map(Map.Entry::getKey).collect(Collectors.toCollection(TreeSet::new));
  }

  private static Map<String, Long> count(Stream<SortedSet<String>> reports) {
    return reports.flatMap(Set::stream).collect(Collectors.groupingBy(name -> name, Collectors.counting()));
  }

  private static boolean isVoter(Node node) {
    return takesPart(node) && isReady(node);
  }

  public static boolean isReady(Node node) {
    return node.status().isTrue("Ready");
  }
}

package dev.keelson.agent.network.peer;

import static dev.keelson.orchestrator.client.liveness.PeerReports.isReady;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.address.PodRanges;
import dev.keelson.agent.network.podnetwork.NetworkSettings;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the paths to this node's neighbours. It also watches some nodes that others report, that are not Ready or
 * that are booting, but does not report on those: every agent receives every change of a node.
 *
 * <p>The worker "peer monitor" chooses the peers and writes the report. The workers of the paths read {@code paths},
 * and notify the listener themselves, so that a slow API server cannot delay a verdict.
 */
public final class PeerMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerMonitor.class);
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(3));
  private static final int SUSPECTS_MAX = 16;

  private final NetworkSettings settings;
  private final TypedInformer<Node> nodes;
  private final Time time;
  private final Listener listener;
  private final Runnable unsubscribe;
  private final Worker worker =
      Workers.SYSTEM.named("peer monitor").dieOnFailure().backoff(BACKOFF).cleanUp(this::release).build(this::run);
  private final AtomicBoolean nodesChanged = new AtomicBoolean(true);
  private final Map<Target, PeerPath> paths = new ConcurrentHashMap<>();
  private final ProbeListeners listeners;
  private List<Node> neighbours = List.of();

  /**
   * The callbacks of a monitor, which any thread may call.
   *
   * @param missed runs when a probe of a Ready node has failed, for which this node's routes may be the cause
   * @param verdicts receives all verdicts after each change; it must not block
   */
  public record Listener(PathCheck missed, Consumer<Verdicts> verdicts) {}

  /** The probe results. A node is silent only if it responds in no IP family; one without a verdict is in no set. */
  public record Verdicts(Set<Network> silentNetworks, Set<String> silentNodes, Set<String> respondingNodes) {}

  /** Checks the route to a pod network. May block. */
  public interface PathCheck {
    void check(Network podNetwork) throws InterruptedException;
  }

  private record Target(String node, Network network, Network own) {}

  private PeerMonitor(NetworkSettings settings, TypedInformer<Node> nodes, Time time, Listener listener) {
    this.settings = settings;
    this.nodes = nodes;
    this.time = time;
    this.listener = listener;
    this.listeners = new ProbeListeners(settings.tools());
    this.unsubscribe = nodes.listen((before, after) -> {
      if (!before.map(PeerMonitor::inputs).equals(after.map(PeerMonitor::inputs))) {
        nodesChanged.set(true);
        worker.wake();
      }
    });
  }

  private static List<Object> inputs(Node node) {
    return List.of(PeerReports.inputs(node), PodRanges.Claim.of(node), ClusterNetwork.of(node).mode(),
        NodeIps.router(node));
  }

  /**
   * Starts monitoring.
   *
   * @param nodes all nodes of the cluster; the caller closes the informer
   * @param routed completes when the routes to the other nodes have been written
   */
  public static PeerMonitor start(NetworkSettings settings, TypedInformer<Node> nodes, CompletableFuture<Void> routed,
      Time time, Listener listener) {
    var monitor = new PeerMonitor(settings, nodes, time, listener);
    var _ = routed.thenRun(monitor.worker::start);
    return monitor;
  }

  private Next run() {
    if (nodesChanged.getAndSet(false)) {
      self().ifPresent(this::choosePeers);
    }
    return self().map(this::report).orElse(true) ? Next.idle() : Next.retry();
  }

  private Optional<Node> self() {
    return nodes.lister().get(ObjectKey.of(settings.nodeName()));
  }

  private void choosePeers(Node self) {
    var all = nodes.lister().all();
    var ranges = PodRanges.of(all, self.name());
    var own = ClusterNetwork.of(self).mode() == ClusterNetwork.Mode.NONE || NodeIps.isBehindNat(self)
        ? List.<Network>of() : ranges.ownedBy(self.name());
    listeners.setNetworks(own, all.stream().flatMap(node -> ranges.ownedBy(node.name()).stream()).toList());
    neighbours = PeerReports.neighbours(self.name(), all);
    updatePaths(Stream.concat(neighbours.stream(), suspects(all))
        .flatMap(node -> targets(node, ranges, own)).collect(Collectors.toSet()));
  }

  /** Opens the listeners and publishes the report, which says whether they are open. Returns whether both succeeded. */
  private boolean report(Node self) {
    boolean isListening = listeners.open();
    return new OwnReport(isListening && !listeners.isEmpty(), neighbours, respondingNodes(), unreachableNodes())
        .publish(self, settings.client()) && isListening;
  }

  /**
   * Returns the other nodes to watch. A single report is not enough, because a node that is cut off names all its
   * healthy neighbours. A node that is booting registers before it marks its former pods as not ready.
   */
  private Stream<Node> suspects(List<Node> all) {
    var reports = PeerReports.unreachable(all).values().stream().flatMap(Set::stream)
        .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
    Function<Node, Long> reportsOn = node -> reports.getOrDefault(node.name(), 0L);
    return all.stream().filter(node -> PeerReports.isBooting(node)
            || (PeerReports.takesPart(node) && (reportsOn.apply(node) > 1 || !isReady(node))))
        .filter(node -> !node.name().equals(settings.nodeName())
            && neighbours.stream().noneMatch(neighbour -> neighbour.name().equals(node.name())))
        .sorted(Comparator.comparing(reportsOn).thenComparing(PeerMonitor::readinessChanged).reversed())
        .limit(SUSPECTS_MAX);
  }

  private static String readinessChanged(Node node) {
    return node.status().condition("Ready").map(NodeCondition::lastTransitionTimeText).orElse("");
  }

  private static Stream<Target> targets(Node node, PodRanges ranges, List<Network> own) {
    return ranges.ownedBy(node.name()).stream().flatMap(network -> own.stream()
        .filter(each -> each.family() == network.family()).map(each -> new Target(node.name(), network, each)));
  }

  private void updatePaths(Set<Target> wanted) {
    var former = paths.keySet().stream().filter(target -> !wanted.contains(target)).toList();
    former.forEach(target -> Optional.ofNullable(paths.remove(target)).ifPresent(PeerPath::close));
    if (!former.isEmpty()) {
      notifyListener();
    }
    for (var target : wanted) {
      if (!paths.containsKey(target)) {
        var path = new PeerPath(
            target.own().gateway(), target.network().gateway(), settings.tools(), time, new Results(target));
        paths.put(target, path);
        path.start();
      }
    }
  }

  private final class Results implements PeerPath.Listener {
    private final Target target;

    Results(Target target) {
      this.target = target;
    }

    @Override
    public void missed() throws InterruptedException {
      if (nodes.lister().get(ObjectKey.of(target.node())).filter(PeerReports::isReady).isPresent()) {
        listener.missed().check(target.network());
      }
    }

    @Override
    public void verdictChanged(Reachability before, Reachability now) {
      if (now == Reachability.SILENT) {
        LOG.warn("The pods of node {} ({}) are unreachable; Services avoid them", target.node(), target.network());
      } else if (before == Reachability.SILENT) {
        LOG.info("The pods of node {} ({}) are no longer unreachable", target.node(), target.network());
      }
      notifyListener();
      worker.wake();
    }
  }

  /** Synchronized, so that an older result cannot overtake a newer one. */
  private synchronized void notifyListener() {
    listener.verdicts()
        .accept(new Verdicts(targetsWith(Reachability.SILENT).map(Target::network).collect(Collectors.toSet()),
        unreachableNodes(), respondingNodes()));
  }

  private Set<String> respondingNodes() {
    return targetsWith(Reachability.ANSWERS).map(Target::node).collect(Collectors.toSet());
  }

  private Set<String> unreachableNodes() {
    var names = targetsWith(Reachability.SILENT).map(Target::node).collect(Collectors.toCollection(HashSet::new));
    paths.forEach((target, path) -> {
      if (path.verdict() != Reachability.SILENT) {
        names.remove(target.node());
      }
    });
    return names;
  }

  private Stream<Target> targetsWith(Reachability verdict) {
    return paths.entrySet().stream().filter(each -> each.getValue().verdict() == verdict).map(Map.Entry::getKey);
  }

  private void release() {
    paths.values().forEach(PeerPath::close);
    listeners.close();
  }

  @Override
  public void close() {
    unsubscribe.run();
    worker.close();
  }
}

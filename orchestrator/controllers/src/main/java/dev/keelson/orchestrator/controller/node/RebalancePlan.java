package dev.keelson.orchestrator.controller.node;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.keelson.orchestrator.controller.pods.SurgePods;
import dev.keelson.orchestrator.pod.Placement;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.TopologySpreadConstraint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Decides the next step in spreading replicas onto nodes that have returned. All of its state is in the pods.
 *
 * <p>It always terminates: only pods from before a node's return move, and each allows a few attempts.
 */
final class RebalancePlan {
  /** The annotation on a pod that was chosen to move: the time of the return, a slash, and the number of attempts. */
  static final String ATTEMPTS = "keelson.dev/rebalance-attempts";

  static final Duration HEALTHY_MIN = Duration.ofMinutes(1);
  /** The default progress deadline of a Deployment. */
  static final Duration MOVE_TIMEOUT = Duration.ofMinutes(10);
  private static final int ATTEMPTS_MAX = 3;
  /** A node that has become Ready within this time after its registration is new, and has not returned. */
  private static final Duration FIRST_START_MAX = Duration.ofSeconds(30);

  sealed interface Step {
    record Idle() implements Step {}

    /** A move is under way. */
    record Wait() implements Step {}

    /** Writes {@link #ATTEMPTS} to the old pod, and creates a surge pod. */
    record Start(Replicas replicas, Pod old, String attempts) implements Step {}

    record Evict(Replicas replicas, Pod old, Pod surge) implements Step {}

    /** Deletes the surge pod, after writing {@link #ATTEMPTS} to the old pod if the move is not to be tried again. */
    record Cancel(Replicas replicas, Pod old, Pod surge, Optional<String> attempts, String reason) implements Step {}
  }

  private record ReturnedNode(Node node, Instant registered, Instant ready) {
    boolean predates(Pod pod) {
      var created = created(pod);
      return !created.isBefore(registered) && !created.isAfter(ready);
    }
  }

  private final Map<String, Node> nodes;
  private final List<ReturnedNode> returns;
  private final Predicate<Pod> mayMove;
  private final BiPredicate<Node, Pod> hasRoom;
  private final Instant now;

  /**
   * Prepares a decision.
   *
   * @param mayMove whether the pod is stateless, and its disruption budgets allow an eviction
   * @param hasRoom whether the node has the resources for another such pod, so that it would preempt nothing
   */
  RebalancePlan(List<Node> nodes, Predicate<Pod> mayMove, BiPredicate<Node, Pod> hasRoom, Instant now) {
    this.nodes = nodes.stream().collect(toMap(Node::name, node -> node));
    this.mayMove = mayMove;
    this.hasRoom = hasRoom;
    this.now = now;
    this.returns = nodes.stream().flatMap(node -> returnOf(node, now).stream()).toList();
  }

  /** A node has returned when it is Ready, and the others reach its pods. */
  private static Optional<ReturnedNode> returnOf(Node node, Instant now) {
    var registered = node.metadata().creationTimestamp().orElse(now);
    return node.status().condition("Ready").filter(ready -> ready.isTrue() && !PodNetworkLossController.isTainted(node))
        .flatMap(ready -> ready.lastTransitionTime())
        .map(ready -> PodNetworkLossController.recovery(node).filter(ready::isBefore).orElse(ready))
        .filter(since -> since.isAfter(registered.plus(FIRST_START_MAX)) && !since.isAfter(now.minus(HEALTHY_MIN)))
        .map(since -> new ReturnedNode(node, registered, since));
  }

  /** @param mayStart whether a new move may start for a set */
  Step next(List<Replicas> all, Predicate<Replicas> mayStart) {
    for (var replicas : all) {
      for (var pod : replicas.pods()) {
        var old = SurgePods.replaced(pod, replicas.pods());
        if (old.isPresent() && !pod.isDeleting()) {
          return proceed(replicas, old.get(), pod);
        }
      }
    }
    if (all.stream().anyMatch(this::isFinishing)) {
      return new Step.Wait();
    }
    return returns.isEmpty() ? new Step.Idle()
        : all.stream().filter(mayStart).flatMap(each -> start(each).stream()).findFirst().orElseGet(Step.Idle::new);
  }

  private boolean isFinishing(Replicas replicas) {
    return replicas.isStopping(now) && replicas.pods().stream().anyMatch(
        pod -> pod.isDeleting() && !(pod.annotation(ATTEMPTS) + pod.annotation(SurgePods.REPLACES)).isEmpty());
  }

  private Step proceed(Replicas replicas, Pod old, Pod surge) {
    if (replicas.forbidsSurge() || old.annotation(Replicas.ANNOTATION).equals("false")) {
      return new Step.Cancel(replicas, old, surge, Optional.empty(), "the workload has changed");
    }
    var failure = failure(replicas, old, surge);
    if (failure.isPresent()) {
      var last = old.annotation(ATTEMPTS).replaceFirst("/.*", "") + "/" + ATTEMPTS_MAX;
      return new Step.Cancel(replicas, old, surge, Optional.of(last), failure.get());
    }
    boolean serves = replicas.isAvailable(surge, now) && node(surge).status().isTrue("Ready");
    return serves && replicas.isSteady(now) ? new Step.Evict(replicas, old, surge) : new Step.Wait();
  }

  private Optional<String> failure(Replicas replicas, Pod old, Pod surge) {
    if (PodPhases.isTerminal(surge)) {
      return Optional.of("the new pod has terminated");
    }
    if (surge.status().condition("PodScheduled").filter(each -> each.reason().equals("Unschedulable")).isPresent()) {
      return Optional.of("the new pod fits no node");
    }
    if (!surge.spec().nodeName().isEmpty() && !improves(replicas.counted(), old, node(surge))) {
      return Optional.of("the scheduler chose node " + surge.spec().nodeName() + ", which spreads the pods no better");
    }
    return now.isBefore(created(surge).plus(MOVE_TIMEOUT)) ? Optional.empty() : Optional.of(
        "the pods were not ready, or the eviction was refused, for " + MOVE_TIMEOUT.toMinutes() + " minutes");
  }

  private Optional<Step> start(Replicas replicas) {
    var pods = replicas.counted();
    var perNode = pods.stream().collect(groupingBy(pod -> pod.spec().nodeName(), counting()));
    if (perNode.size() == pods.size() || replicas.forbidsSurge() || !replicas.isSteady(now)
        || replicas.isStopping(now)) {
      return Optional.empty();
    }
    ToLongFunction<Pod> podsOnNode = pod -> perNode.getOrDefault(pod.spec().nodeName(), 0L);
    var crowdedFirst = pods.stream().sorted(comparingLong(podsOnNode).reversed().thenComparing(Pod::name)).toList();
    for (var returned : returns) {
      long onReturned = perNode.getOrDefault(returned.node().name(), 0L);
      int attempts = attempts(pods, returned);
      var old = crowdedFirst.stream().takeWhile(pod -> podsOnNode.applyAsLong(pod) > onReturned + 1)
          .filter(pod -> attempts < ATTEMPTS_MAX && shouldMove(pods, pod, returned)).findFirst();
      if (old.isPresent()) {
        return Optional.of(new Step.Start(replicas, old.get(), returned.ready() + "/" + (attempts + 1)));
      }
    }
    return Optional.empty();
  }

  private boolean shouldMove(List<Pod> pods, Pod pod, ReturnedNode returned) {
    return returned.predates(pod) && !pod.annotation(Replicas.ANNOTATION).equals("false")
        && !returned.node().spec().unschedulable() && Placement.accepts(returned.node(), pod.spec())
        && improves(pods, pod, returned.node()) && hasRoom.test(returned.node(), pod) && mayMove.test(pod);
  }

  /** Attempts for a later return count too: the scheduler could already choose this node then. */
  private static int attempts(List<Pod> pods, ReturnedNode returned) {
    var since = returned.ready().toString(); // Times in this form sort as text.
    return pods.stream().map(pod -> pod.annotation(ATTEMPTS).split("/", 2))
        .filter(parts -> parts.length == 2 && parts[0].compareTo(since) >= 0 && parts[1].matches("\\d"))
        .mapToInt(parts -> Integer.parseInt(parts[1])).max().orElse(0);
  }

  /** Whether the move evens out the nodes, and makes neither the zones nor the pod's own topologies less even. */
  private boolean improves(List<Pod> pods, Pod old, Node target) {
    var source = node(old);
    var keys = Stream.concat(Stream.of("topology.kubernetes.io/zone"),
        old.spec().topologySpreadConstraints().stream().map(TopologySpreadConstraint::topologyKey));
    return count(pods, node -> node.name().equals(target.name())) + 1
            < count(pods, node -> node.name().equals(source.name()))
        && keys.allMatch(key -> target.label(key).equals(source.label(key))
            || count(pods, node -> node.label(key).equals(target.label(key)))
                < count(pods, node -> node.label(key).equals(source.label(key))));
  }

  private long count(List<Pod> pods, Predicate<Node> where) {
    return pods.stream().map(this::node).filter(where).count();
  }

  private Node node(Pod pod) {
    return nodes.getOrDefault(pod.spec().nodeName(), Node.ABSENT);
  }

  private static Instant created(Pod pod) {
    return pod.metadata().creationTimestamp().orElse(Instant.EPOCH);
  }
}

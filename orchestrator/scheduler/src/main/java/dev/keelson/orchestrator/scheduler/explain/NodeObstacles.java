package dev.keelson.orchestrator.scheduler.explain;

import dev.keelson.orchestrator.scheduler.explain.Verdict.Objection;
import dev.keelson.orchestrator.scheduler.plugin.node.NodeAffinity;
import dev.keelson.orchestrator.scheduler.plugin.node.NodePorts;
import dev.keelson.orchestrator.scheduler.plugin.node.NodeUnschedulable;
import dev.keelson.orchestrator.scheduler.plugin.node.TaintToleration;
import dev.keelson.orchestrator.scheduler.plugin.resource.NodeResourcesFit;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.Requirement;
import dev.keelson.orchestrator.status.Remedy;
import dev.keelson.orchestrator.status.Remedy.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds one node's numbers and names to the objections against it. */
record NodeObstacles(PodInfo pod, NodeInfo node) {
  /** Describes an objection for this node. {@code detail} is the filter's own description, if it has one. */
  List<Obstacle> describe(Objection objection, Optional<String> detail) {
    var general = Reasons.describe(objection, pod);
    List<Obstacle> specific = switch (objection.filter()) {
      case NodeUnschedulable _ -> List.of(cordoned("The node accepts no new pods"));
      case TaintToleration _ -> taints();
      case NodeAffinity _ -> labels(general.problem());
      case NodePorts _ -> ports(general.problem());
      case NodeResourcesFit _ -> List.of(Reasons.resource(objection).map(name -> insufficient(general.problem(), name))
          .orElseGet(() -> podLimitReached(general.problem())));
      default -> List.of();
    };
    return specific.isEmpty()
        ? List.of(new Obstacle(general.problem(), Limits.truncate(detail.orElse(general.detail())), general.remedy()))
        : specific;
  }

  /** The sum of the fractions of the pod's requests that the node lacks. */
  double shortfall(List<Objection> objections) {
    return objections.stream().flatMap(objection -> Reasons.resource(objection).stream())
        .mapToDouble(name -> 1 - (double) free(name) / pod.demand().requests().amount(name)).sum();
  }

  private long free(String resource) {
    return node.facts().allocatable().amount(resource) - node.requested().amount(resource);
  }

  private Obstacle insufficient(String problem, String resource) {
    long requested = pod.demand().requests().amount(resource);
    long allocatable = node.facts().allocatable().amount(resource);
    long free = Amount.roundDown(resource, Math.max(0, free(resource)));
    var less = free == 0 ? "Remove the request for " + Amount.label(resource)
        : "Request at most " + Amount.withLabel(resource, free);
    var detail = "Requests " + Amount.withLabel(resource, requested) + "; " + Amount.text(resource, free) + " of "
        + Amount.withLabel(resource, Amount.roundDown(resource, allocatable)) + " is free";
    if (requested > allocatable) {
      var larger = less + ", or add a node with at least " + Amount.withLabel(resource, requested) + ".";
      return new Obstacle(problem, detail, new Remedy(larger, Reasons.podTargets(pod)));
    }
    var missing = Amount.withLabel(resource, Amount.roundUp(resource, requested - free(resource)));
    return new Obstacle(problem, detail, forPodAndNode(less + ", or free " + missing + " on " + node.name() + "."));
  }

  private Obstacle podLimitReached(String problem) {
    int excess = node.pods().size() - node.facts().podsMax() + 1;
    return new Obstacle(problem, "Runs " + node.pods().size() + " of at most " + node.facts().podsMax() + " pods",
        Remedy.of("Remove " + excess + (excess == 1 ? " pod" : " pods") + " from " + node.name()
            + ", or raise its pod limit.", target()));
  }

  private Obstacle cordoned(String detail) {
    return new Obstacle(Reasons.CORDONED, detail, Remedy.of("Uncordon " + node.name() + ".", target()));
  }

  /** Lists all untolerated taints, whereas the filter reports only the first. */
  private List<Obstacle> taints() {
    return node.facts().taints().stream()
        .filter(taint -> !taint.isPreference() && !taint.isToleratedBy(pod.constraints().tolerations()))
        .map(taint -> Reasons.taint(taint.key() + ": " + taint.value(), pod)).distinct().limit(Limits.REASONS_MAX)
        .map(general -> {
          if (general.problem().equals(Reasons.CORDONED)) {
            return cordoned(general.detail());
          }
          var text = general.remedy().text();
          return new Obstacle(general.problem(), general.detail(), general.remedy().targets().isEmpty()
              ? Remedy.of(text, target())
              : forPodAndNode(text.replaceFirst("\\.$", ", or remove that taint from ") + node.name() + "."));
        }).toList();
  }

  /** Describes missing labels. Empty if the pod names other nodes, or the profile's affinity rejects this one. */
  private List<Obstacle> labels(String problem) {
    var wanted = pod.constraints().nodes();
    var unmet = new ArrayList<>(unmet(wanted.selector()));
    if (wanted.required().isPresent()) {
      var closest = wanted.required().get().stream()
          .filter(term -> term.matches(node.facts()) || (term.fields().isEverything() && !term.labels().isEverything()))
          .map(term -> unmet(term.labels())).min(Comparator.comparingInt(List::size));
      if (closest.isEmpty()) {
        return List.of();
      }
      unmet.addAll(closest.get());
    }
    if (unmet.isEmpty()) {
      return List.of();
    }
    var needs = Limits.truncate(new LabelSelector(unmet).toString());
    var has = unmet.stream().map(Requirement::key).distinct().map(key -> node.facts().labels().containsKey(key)
        ? key + "=" + node.facts().labels().get(key) : "no label " + key).collect(Collectors.joining(", "));
    return List.of(new Obstacle(problem, "Needs " + needs + "; has " + Limits.truncate(has),
        forPodAndNode("Label " + node.name()
        + " to match " + needs + ", or change the pod's " + (wanted.required().isEmpty() ? "nodeSelector."
        : "nodeSelector or nodeAffinity."))));
  }

  private List<Requirement> unmet(LabelSelector selector) {
    return selector.requirements().stream()
        .filter(requirement -> !new LabelSelector(List.of(requirement)).matches(node.facts().labels())).toList();
  }

  private List<Obstacle> ports(String problem) {
    return node.pods().stream().flatMap(other -> other.demand().ports().stream()
        .filter(port -> pod.demand().ports().stream().anyMatch(port::conflictsWith))
        .map(port -> new Obstacle(problem, port.port() + "/" + port.protocol() + " is used by " + other.id().path(),
            forPodAndNode("Change the hostPort " + port.port() + ", or move " + other.id()
                .path() + " off " + node.name() + "."))))
        .limit(Limits.REASONS_MAX).toList();
  }

  private Remedy forPodAndNode(String text) {
    return new Remedy(text, Stream.concat(Reasons.podTargets(pod).stream(), Stream.of(target())).toList());
  }

  private Target target() {
    return new Target("Node", "", node.name());
  }
}

package dev.keelson.orchestrator.scheduler.snapshot.read;

import dev.keelson.orchestrator.scheduler.snapshot.PodConstraints;
import dev.keelson.orchestrator.scheduler.snapshot.PodTerm;
import dev.keelson.orchestrator.scheduler.snapshot.PodTerms;
import dev.keelson.orchestrator.scheduler.snapshot.SpreadRule;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeAffinityTerms;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeTerm;
import dev.keelson.orchestrator.scheduler.snapshot.node.Toleration;
import dev.keelson.orchestrator.scheduler.snapshot.node.Weighted;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.core.v1.NodeAffinity;
import dev.keelson.orchestrator.types.core.v1.NodeInclusionPolicy;
import dev.keelson.orchestrator.types.core.v1.PodAffinityTerm;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.TolerationOperator;
import dev.keelson.orchestrator.types.core.v1.TopologySpreadConstraint;
import dev.keelson.orchestrator.types.core.v1.UnsatisfiableConstraintAction;
import dev.keelson.orchestrator.types.core.v1.WeightedPodAffinityTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads the scheduling constraints from a pod's spec. */
public final class ConstraintReader {
  private final PodSpec spec;
  private final String namespace;
  private final SelectorReader selectors;

  ConstraintReader(PodSpec spec, String namespace, Map<String, String> labels) {
    this.spec = spec;
    this.namespace = namespace;
    this.selectors = new SelectorReader(labels);
  }

  public PodConstraints read() {
    return new PodConstraints(nodes(), tolerations(), pods(), spread());
  }

  private NodeAffinityTerms nodes() {
    var constraints = nodeAffinity(spec.affinity().nodeAffinity());
    return spec.nodeSelector().isEmpty() ? constraints : new NodeAffinityTerms(
        LabelSelector.ofLabels(spec.nodeSelector()), constraints.required(), constraints.preferred());
  }

  /** An absent affinity is the same as an empty one. */
  public static NodeAffinityTerms nodeAffinity(NodeAffinity affinity) {
    if (affinity.isEmpty()) {
      return NodeAffinityTerms.NONE;
    }
    var required = affinity.requiredDuringSchedulingIgnoredDuringExecution().toOptional().map(NodeTerm::allOf);
    var preferred = list(affinity.preferredDuringSchedulingIgnoredDuringExecution(),
        each -> new Weighted<>(each.weight(), NodeTerm.of(each.preference())));
    return new NodeAffinityTerms(LabelSelector.EVERYTHING, required, preferred);
  }

  private List<Toleration> tolerations() {
    return list(spec.tolerations(), each ->
        new Toleration(each.key(), each.operator() == TolerationOperator.EXISTS, each.value(), each.effect()));
  }

  private PodTerms pods() {
    var near = spec.affinity().podAffinity();
    var far = spec.affinity().podAntiAffinity();
    if (near.isEmpty() && far.isEmpty()) {
      return PodTerms.NONE;
    }
    return new PodTerms(
        list(near.requiredDuringSchedulingIgnoredDuringExecution(), this::term),
        list(near.preferredDuringSchedulingIgnoredDuringExecution(), this::weighted),
        list(far.requiredDuringSchedulingIgnoredDuringExecution(), this::term),
        list(far.preferredDuringSchedulingIgnoredDuringExecution(), this::weighted));
  }

  private Weighted<PodTerm> weighted(WeightedPodAffinityTerm each) {
    return new Weighted<>(each.weight(), term(each.podAffinityTerm()));
  }

  private PodTerm term(PodAffinityTerm term) {
    var namespaces = Set.copyOf(term.namespaces());
    var selector = term.namespaceSelector().toOptional().map(LabelSelector::of);
    return new PodTerm(selectors.of(term), namespaces.isEmpty() && selector.isEmpty() ? Set.of(namespace) : namespaces,
        selector, term.topologyKey());
  }

  private List<SpreadRule> spread() {
    return list(spec.topologySpreadConstraints(), each -> spread(each, selectors.of(each)));
  }

  public static SpreadRule spread(TopologySpreadConstraint constraint, Optional<LabelSelector> selector) {
    return new SpreadRule(constraint.topologyKey(), constraint.hasMaxSkew() ? constraint.maxSkew() : 1,
        constraint.whenUnsatisfiable() == UnsatisfiableConstraintAction.DO_NOT_SCHEDULE, selector,
        constraint.minDomains().orElse(1), constraint.nodeAffinityPolicy() != NodeInclusionPolicy.IGNORE,
        constraint.nodeTaintsPolicy() == NodeInclusionPolicy.HONOR);
  }

  private static <V, T> List<T> list(List<V> views, Function<V, T> read) {
    if (views.isEmpty()) {
      return List.of();
    }
    var items = new ArrayList<T>(views.size());
    views.forEach(each -> items.add(read.apply(each)));
    return List.copyOf(items);
  }
}

package dev.keelson.orchestrator.scheduler.snapshot.node;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.Operator;
import dev.keelson.orchestrator.selector.Requirement;
import dev.keelson.orchestrator.types.core.v1.NodeSelector;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorTerm;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A term of a node affinity: all of its conditions must be true. An empty term matches no node.
 *
 * @param fields conditions on {@value #NAME}, the only supported field
 */
public record NodeTerm(LabelSelector labels, LabelSelector fields) {
  private static final String NAME = "metadata.name";

  /** Reads the terms of a valid {@code NodeSelector}. */
  public static List<NodeTerm> allOf(NodeSelector selector) {
    return selector.nodeSelectorTerms().stream().map(NodeTerm::of).toList();
  }

  /** Selects the nodes with these names. */
  public static NodeTerm named(List<String> names) {
    return new NodeTerm(LabelSelector.EVERYTHING,
        new LabelSelector(List.of(new Requirement(NAME, Operator.IN, names))));
  }

  public static NodeTerm of(NodeSelectorTerm term) {
    return new NodeTerm(LabelSelector.ofNodeSelector(term.matchExpressions()),
        LabelSelector.ofNodeSelector(term.matchFields()));
  }

  public boolean matches(NodeFacts node) {
    return !(labels.isEverything() && fields.isEverything()) && labels.matches(node.labels())
        && (fields.isEverything() || fields.matches(Map.of(NAME, node.name())));
  }

  /** Returns the only nodes that can match, if the term selects them by name. */
  public Optional<List<String>> names() {
    return fields.requirements().stream()
        .filter(requirement -> requirement.key().equals(NAME))
        .filter(requirement -> switch (requirement.operator()) {
          case IN, EQUALS, DOUBLE_EQUALS -> true;
          case NOT_IN, NOT_EQUALS, EXISTS, ABSENT, GREATER, LESS -> false;
        })
        .map(requirement -> requirement.values())
        .findFirst();
  }
}

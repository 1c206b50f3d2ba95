package dev.keelson.orchestrator.selector;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorRequirement;
import dev.keelson.orchestrator.view.MapView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Conditions on labels, all of which must be true. Without any, it matches every object.
 *
 * @param requirements in the order of their keys
 */
public record LabelSelector(List<Requirement> requirements) {
  public static final LabelSelector EVERYTHING = new LabelSelector(List.of());

  public LabelSelector {
    requirements = requirements.stream().sorted(Comparator.comparing(Requirement::key)).toList();
  }

  /**
   * Parses the query parameter {@code labelSelector}: {@code app=web,tier in (a,b),!old}.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 400 with Kubernetes' message, if it is malformed
   */
  public static LabelSelector parse(String text) {
    return text.isEmpty() ? EVERYTHING : new LabelSelector(new LabelSelectorParser(text).requirements());
  }

  /** Converts a {@code metav1.LabelSelector}. An unknown operator, which validation rejects, is treated as In. */
  public static LabelSelector of(dev.keelson.orchestrator.types.meta.v1.LabelSelector selector) {
    var requirements = new ArrayList<>(ofLabels(selector.matchLabels()).requirements());
    for (var each : selector.matchExpressions()) {
      requirements.add(new Requirement(each.key(), operator(each.operator()), each.values()));
    }
    return new LabelSelector(requirements);
  }

  /** Converts the requirements of a node selector term, which can also compare numbers. */
  public static LabelSelector ofNodeSelector(List<NodeSelectorRequirement> expressions) {
    var requirements = new ArrayList<Requirement>();
    for (var each : expressions) {
      var operator = switch (each.operator()) {
        case GT -> Operator.GREATER;
        case LT -> Operator.LESS;
        default -> operator(each.operatorText());
      };
      requirements.add(new Requirement(each.key(), operator, each.values()));
    }
    return new LabelSelector(requirements);
  }

  /** Converts a plain map, such as the selector of a Service. */
  public static LabelSelector ofLabels(Map<String, String> labels) {
    return new LabelSelector(labels.entrySet().stream()
        .map(label -> new Requirement(label.getKey(), Operator.EQUALS, List.of(label.getValue())))
        .toList());
  }

  private static Operator operator(String name) {
    return switch (name) {
      case "NotIn" -> Operator.NOT_IN;
      case "Exists" -> Operator.EXISTS;
      case "DoesNotExist" -> Operator.ABSENT;
      default -> Operator.IN;
    };
  }

  public boolean isEverything() {
    return requirements.isEmpty();
  }

  /** Whether all requirements match {@code metadata.labels}, which may be a missing node. */
  public boolean matches(JsonNode labels) {
    for (var requirement : requirements) {
      var label = labels.get(requirement.key());
      if (!requirement.matches(label == null ? null : label.asText())) {
        return false;
      }
    }
    return true;
  }

  public boolean matches(Map<String, String> labels) {
    if (labels instanceof MapView<String> view) {
      return matches(view.json()); // saves two indirect calls for each label
    }
    for (var requirement : requirements) {
      if (!requirement.matches(labels.get(requirement.key()))) {
        return false;
      }
    }
    return true;
  }

  /** Returns the form that {@link #parse} reads and the scale subresource shows. */
  @Override
  public String toString() {
    return requirements.stream().map(Requirement::toString).collect(Collectors.joining(","));
  }
}

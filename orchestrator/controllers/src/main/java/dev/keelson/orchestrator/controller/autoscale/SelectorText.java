package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.types.meta.v1.LabelSelector;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A metric's selector as Go prints it, for messages that people search for. */
final class SelectorText {
  private SelectorText() {}

  static String of(LabelSelector selector) {
    if (!selector.isPresent()) {
      return "nil";
    }
    var pairs = new TreeMap<>(selector.matchLabels()).entrySet().stream()
        .map(label -> label.getKey() + ": " + label.getValue() + ",")
        .collect(Collectors.joining());
    var expressions = selector.matchExpressions().stream()
        .map(each -> "LabelSelectorRequirement{Key:%s,Operator:%s,Values:[%s],},".formatted(each.key(),
            each.operator(), String.join(" ", each.values())))
        .collect(Collectors.joining());
    return "&LabelSelector{MatchLabels:map[string]string{%s},MatchExpressions:[]LabelSelectorRequirement{%s},}"
        .formatted(pairs, expressions);
  }
}

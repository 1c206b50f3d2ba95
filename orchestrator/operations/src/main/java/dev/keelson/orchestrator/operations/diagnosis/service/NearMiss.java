package dev.keelson.orchestrator.operations.diagnosis.service;

import dev.keelson.base.Spelling;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The pods that fail one label of a selector in the same way.
 *
 * @param pod the first of them by name
 * @param difference such as "has app=web instead of app=wbe"
 * @param likely whether the selector may have been meant for them
 * @param distance smaller for a more similar label
 */
record NearMiss(String pod, int others, String difference, boolean likely, int distance) {
  /** The most similar come first. {@code pods} has the labels of each pod by its name. */
  static List<NearMiss> among(Map<String, String> selector, Map<String, Map<String, String>> pods) {
    var groups = new TreeMap<String, NearMiss>();
    new TreeMap<>(pods).forEach((pod, labels) -> of(selector, pod, labels)
        .ifPresent(miss -> groups.merge(miss.difference(), miss, (first, _) -> first.withAnother())));
    return groups.values().stream()
        .sorted(Comparator.comparing((NearMiss miss) -> !miss.likely()).thenComparingInt(NearMiss::distance)).toList();
  }

  private static Optional<NearMiss> of(Map<String, String> selector, String pod, Map<String, String> labels) {
    var unmet = selector.entrySet().stream().filter(each -> !each.getValue().equals(labels.get(each.getKey())))
        .toList();
    if (unmet.size() != 1) {
      return Optional.empty();
    }
    var key = unmet.getFirst().getKey();
    var value = unmet.getFirst().getValue();
    var wanted = key + "=" + value;
    boolean restMatches = selector.size() > 1;
    return labels.entrySet().stream().filter(label -> label.getKey().equals(key) || label.getValue().equals(value))
        .min(Comparator.comparing(label -> !label.getKey().equals(key)))
        .map(label -> new NearMiss(pod, 0, "has " + label.getKey() + "=" + label.getValue() + " instead of " + wanted,
            restMatches || resembles(value, label.getValue()), Spelling.distance(value, label.getValue())))
        .or(() -> restMatches ? Optional.of(new NearMiss(pod, 0, "lacks " + wanted, true, value.length()))
            : Optional.empty());
  }

  private static boolean resembles(String wanted, String found) {
    return Spelling.nearest(wanted, List.of(found)).isPresent() || wanted.startsWith(found + "-")
        || found.startsWith(wanted + "-");
  }

  private NearMiss withAnother() {
    return new NearMiss(pod, others + 1, difference, likely, distance);
  }
}

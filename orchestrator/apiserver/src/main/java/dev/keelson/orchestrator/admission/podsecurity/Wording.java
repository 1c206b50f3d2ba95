package dev.keelson.orchestrator.admission.podsecurity;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Phrases that several messages share. */
final class Wording {
  private Wording() {}

  /** Returns {@code "a", "b"}. As in kube-apiserver, nothing is escaped. */
  static String quoted(Collection<String> items) {
    return items.stream().map(item -> '"' + item + '"').collect(Collectors.joining(", "));
  }

  /** Returns the word in the plural, unless there is exactly one item. */
  static String pluralize(String word, Collection<String> items) {
    return items.size() == 1 ? word : word + "s";
  }

  /** Returns for example {@code containers "a", "b"}. */
  static String containers(Collection<String> names) {
    return pluralize("container", names) + " " + quoted(names);
  }

  /** Returns for example {@code pod and container "a"}; empty if there is nothing to name. */
  static String offenders(boolean pod, Collection<String> containers) {
    var offenders = new ArrayList<String>();
    if (pod) {
      offenders.add("pod");
    }
    if (!containers.isEmpty()) {
      offenders.add(containers(containers));
    }
    return String.join(" and ", offenders);
  }

  static String use(List<String> users) {
    return users.size() == 1 ? "uses" : "use";
  }
}

package dev.keelson.orchestrator.controller.namespace;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The objects that remain in a namespace after their deletion was requested.
 *
 * @param undiscovered the discovery errors by group and version; these groups may hold more objects
 * @param failures the messages of failed deletions
 * @param resources how many objects are left, by {@code PLURAL.GROUP}
 * @param finalizers how many objects each finalizer holds back
 * @param estimate how long it will take until the rest is gone; zero when nothing is known
 */
record RemainingContent(
    SortedMap<String, String> undiscovered,
    List<String> failures,
    SortedMap<String, Integer> resources,
    SortedMap<String, Integer> finalizers,
    Duration estimate) {
  RemainingContent {
    undiscovered = Collections.unmodifiableSortedMap(new TreeMap<>(undiscovered));
    failures = List.copyOf(failures);
    resources = Collections.unmodifiableSortedMap(new TreeMap<>(resources));
    finalizers = Collections.unmodifiableSortedMap(new TreeMap<>(finalizers));
  }

  boolean isKnownEmpty() {
    return undiscovered.isEmpty() && failures.isEmpty() && resources.isEmpty();
  }
}

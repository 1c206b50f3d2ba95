package dev.keelson.orchestrator.controller.namespace;

import dev.keelson.orchestrator.controller.pods.Condition;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Computes the conditions of a terminating namespace, with the same messages as Kubernetes. */
final class NamespacePlan {
  private NamespacePlan() {}

  /** All five conditions, in their order. */
  static List<Condition> conditions(RemainingContent remainingContent) {
    return List.of(
        condition("NamespaceDeletionDiscoveryFailure", !remainingContent.undiscovered().isEmpty(), "DiscoveryFailed",
            discoveryFailure(remainingContent.undiscovered()), "ResourcesDiscovered",
            "All resources successfully discovered"),
        condition("NamespaceDeletionGroupVersionParsingFailure", false, "", "", "ParsedGroupVersions",
            "All legacy kube types successfully parsed"),
        condition("NamespaceDeletionContentFailure", !remainingContent.failures().isEmpty(), "ContentDeletionFailed",
            "Failed to delete all resource types, " + remainingContent.failures().size() + " remaining: "
                + remainingContent.failures().stream().sorted().collect(Collectors.joining(", ")),
            "ContentDeleted", "All content successfully deleted, may be waiting on finalization"),
        condition("NamespaceContentRemaining", !remainingContent.resources().isEmpty(), "SomeResourcesRemain",
            "Some resources are remaining: " + instances(remainingContent.resources(), " has "),
            "ContentRemoved", "All content successfully removed"),
        condition("NamespaceFinalizersRemaining", !remainingContent.finalizers().isEmpty(), "SomeFinalizersRemain",
            "Some content in the namespace has finalizers remaining: " + instances(remainingContent.finalizers(),
            " in "),
            "ContentHasNoFinalizers", "All content-preserving finalizers finished"));
  }

  /** Returns the delay until the next pass: half the estimate, because deletion is often faster. */
  static Duration retryDelay(RemainingContent remainingContent) {
    return remainingContent.estimate().dividedBy(2).plusSeconds(1);
  }

  private static Condition condition(
      String type, boolean failed, String reason, String message, String okReason, String okMessage) {
    return failed ? new Condition(type, "True", reason, message)
        : new Condition(type, "False", okReason, okMessage);
  }

  private static String discoveryFailure(SortedMap<String, String> undiscovered) {
    return "Discovery failed for some groups, %d failing: unable to retrieve the complete list of server APIs: %s"
        .formatted(undiscovered.size(), undiscovered.entrySet().stream()
            .map(group -> group.getKey() + ": " + group.getValue()).collect(Collectors.joining(", ")));
  }

  private static String instances(SortedMap<String, Integer> counts, String between) {
    return counts.entrySet().stream()
        .map(each -> each.getKey() + between + each.getValue() + " resource instances")
        .collect(Collectors.joining(", "));
  }
}

package dev.keelson.orchestrator.status;

import java.util.List;

/**
 * What a user can do about a problem.
 *
 * @param text a sentence in the imperative
 * @param targets the objects to change or to inspect
 */
public record Remedy(String text, List<Target> targets) {
  /** {@code namespace} is empty for a cluster-scoped kind. */
  public record Target(String kind, String namespace, String name) {}

  public static Remedy of(String text, Target... targets) {
    return new Remedy(text, List.of(targets));
  }
}

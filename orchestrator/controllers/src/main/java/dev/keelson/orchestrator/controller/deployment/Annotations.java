package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import java.util.OptionalInt;
import java.util.Set;

/** The annotations of a Deployment and its ReplicaSets that kubectl rollout uses (kubernetes' deploymentutil). */
final class Annotations {
  static final String REVISION = "deployment.kubernetes.io/revision";
  private static final String HISTORY = "deployment.kubernetes.io/revision-history";
  private static final String DESIRED = "deployment.kubernetes.io/desired-replicas";
  private static final String MAX_REPLICAS = "deployment.kubernetes.io/max-replicas";

  /** The annotations that are not copied from a Deployment to its ReplicaSet. */
  private static final Set<String> NOT_COPIED = Set.of("kubectl.kubernetes.io/last-applied-configuration", REVISION,
      HISTORY, DESIRED, MAX_REPLICAS, "deprecated.deployment.rollback.to");

  private static final int HISTORY_CHARACTERS_MAX = 2_000;

  private Annotations() {}

  /** Returns the ReplicaSet's revision; 0 if it has none. */
  static long revision(ReplicaSet set) {
    var text = set.annotation(REVISION);
    try {
      return text.isEmpty() ? 0 : Long.parseLong(text);
    } catch (NumberFormatException edited) {
      return 0;
    }
  }

  /** How many pods the Deployment wanted when the ReplicaSet was last scaled. */
  static OptionalInt desired(ReplicaSet set) {
    return number(set, DESIRED);
  }

  /** How many pods the Deployment could have had when the ReplicaSet was last scaled. */
  static OptionalInt maxReplicas(ReplicaSet set) {
    return number(set, MAX_REPLICAS);
  }

  private static OptionalInt number(ReplicaSet set, String name) {
    try {
      return OptionalInt.of(Integer.parseInt(set.annotation(name)));
    } catch (NumberFormatException absent) {
      return OptionalInt.empty();
    }
  }

  /** Records on a ReplicaSet the size of the Deployment for which it was scaled. */
  static void putReplicaCounts(ReplicaSet set, Bounds bounds) {
    put(set, DESIRED, Integer.toString(bounds.replicas()));
    put(set, MAX_REPLICAS, Integer.toString(bounds.maxPods()));
  }

  /** Copies the user's annotations from the Deployment. */
  static void copy(Deployment deployment, ReplicaSet set) {
    deployment.metadata().annotations().entrySet().stream()
        .filter(annotation -> !NOT_COPIED.contains(annotation.getKey()))
        .forEach(annotation -> put(set, annotation.getKey(), annotation.getValue()));
  }

  /** Gives a ReplicaSet a higher revision. The old one is added to its history, because its template is used again. */
  static void raiseRevision(ReplicaSet set, long revision) {
    long before = revision(set);
    if (before >= revision) {
      return;
    }
    var old = set.annotation(REVISION);
    put(set, REVISION, Long.toString(revision));
    if (!old.isEmpty()) {
      put(set, HISTORY, appendRevision(set.annotation(HISTORY), old));
    }
  }

  /** Appends a revision, and drops the oldest ones if the history gets too long. */
  private static String appendRevision(String history, String revision) {
    var longer = history.isEmpty() ? revision : history + "," + revision;
    while (longer.length() > HISTORY_CHARACTERS_MAX) {
      longer = longer.substring(longer.indexOf(',') + 1);
    }
    return longer;
  }

  static void put(ApiObject object, String name, String value) {
    object.editMetadata().editAnnotations().put(name, value);
  }
}

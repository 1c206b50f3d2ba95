package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.defaults.WorkloadDefaults;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;

/** Counts the changes of a DaemonSet's template in an annotation, as Kubernetes does: apps/v1 has no such field. */
final class TemplateGeneration {
  private static final String ANNOTATION = "deprecated.daemonset.template.generation";

  private TemplateGeneration() {}

  /** In Kubernetes, conversion adds the annotation before field managers are recorded, so the creator owns it. */
  static void defaults(DaemonSet daemons) {
    WorkloadDefaults.daemonSet(daemons);
    if (!daemons.metadata().annotations().containsKey(ANNOTATION)) {
      put(daemons, "0");
    }
  }

  static void onCreate(DaemonSet daemons) {
    put(daemons, "1");
  }

  /** Increments the generation if the template changed, ignoring the client's value. */
  static void onUpdate(DaemonSet daemons, DaemonSet old) {
    var before = old.metadata().annotations().getOrDefault(ANNOTATION, "1");
    put(daemons, isChanged(daemons, old) ? next(before) : before);
  }

  static boolean isChanged(DaemonSet daemons, DaemonSet old) {
    return !daemons.spec().template().sameAs(old.spec().template());
  }

  /** Restores the generation in a status update. Writes only if it differs, since the annotations may be shared. */
  static void onStatusUpdate(DaemonSet daemons, DaemonSet old) {
    var before = old.metadata().annotations().get(ANNOTATION);
    if (before != null && !before.equals(daemons.metadata().annotations().get(ANNOTATION))) {
      put(daemons, before);
    }
  }

  private static String next(String before) {
    return before.matches("\\d{1,17}") ? String.valueOf(Long.parseLong(before) + 1) : "1";
  }

  private static void put(DaemonSet daemons, String generation) {
    daemons.editMetadata().editAnnotations().put(ANNOTATION, generation);
  }
}

package dev.keelson.orchestrator.rules.config;

import dev.keelson.orchestrator.rules.fields.core.v1.NamespaceField;
import dev.keelson.orchestrator.value.Labels;
import java.util.Set;

/** Validates namespaces and the finalizers in their spec. */
final class Namespaces {
  private static final Set<String> STANDARD_FINALIZERS = Set.of("kubernetes", "orphan", "foregroundDeletion");

  private Namespaces() {}

  static void check(NamespaceField namespace) {
    var finalizers = namespace.spec().finalizers();
    for (var item : finalizers) {
      var name = item.text();
      Labels.keyErrors(name).forEach(problem -> finalizers.invalid(name, problem));
      if (!name.contains("/") && !STANDARD_FINALIZERS.contains(name)) {
        finalizers.invalid(name, "name is neither a standard finalizer name nor is it fully qualified");
      }
    }
  }

  static void validateStatus(NamespaceField namespace, NamespaceField old) {
    var phase = namespace.status().pseudoField("Phase").with(namespace.status().phase().node());
    if (namespace.metadata().deletionTimestamp().present()) {
      if (!phase.is("Terminating")) {
        phase.invalid("may only be 'Terminating' if `deletionTimestamp` is not empty");
      }
    } else if (!phase.is("Active")) {
      phase.invalid("may only be 'Active' if `deletionTimestamp` is empty");
    }
  }
}

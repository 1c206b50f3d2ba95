package dev.keelson.orchestrator.controller.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.controller.pods.HashName;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import java.util.OptionalInt;

/** How the revisions of a kind are named; the controllers in Kubernetes differ. */
public enum Naming {
  DAEMON_SET("controller-revision-hash") {
    @Override
    String hash(PodTemplateSpec template, JsonNode data, int collisions) {
      return HashName.ofTemplate(template, collisions == 0 ? OptionalInt.empty() : OptionalInt.of(collisions));
    }
  },

  STATEFUL_SET("controller.kubernetes.io/hash") {
    @Override
    String hash(PodTemplateSpec template, JsonNode data, int collisions) {
      return HashName.ofPatch(data, collisions);
    }
  };

  private final String label;

  Naming(String label) {
    this.label = label;
  }

  /** Returns the key of the label that holds a revision's hash. */
  String label() {
    return label;
  }

  /** Hashes a revision. {@code collisions} is the number of hash collisions so far. */
  abstract String hash(PodTemplateSpec template, JsonNode data, int collisions);
}

package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.function.Consumer;

/** Removes repeated entries from an object's {@code ownerReferences}, with a warning. */
public final class OwnerReferences {
  private OwnerReferences() {}

  /** Kubernetes words its warning differently if the object is {@code patched}. */
  public static void deduplicate(ObjectNode object, boolean patched, Consumer<String> warnings) {
    var metadata = ApiObject.of(object).metadata();
    var owners = metadata.ownerReferences();
    if (owners.size() < 2) {
      return;
    }
    var distinct = new LinkedHashSet<OwnerReference>();
    var repeated = new ArrayList<String>();
    for (var owner : owners) {
      if (!distinct.add(owner)) {
        repeated.add(owner.uid());
      }
    }
    if (!repeated.isEmpty()) {
      metadata.setOwnerReferences(distinct); // the old list may be shared
      warnings.accept(".metadata.ownerReferences contains duplicate entries"
          + (patched ? " after mutating admission happens" : "") + "; API server dedups owner references in 1.20+, and"
          + " may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: "
          + String.join(", ", repeated));
    }
  }
}

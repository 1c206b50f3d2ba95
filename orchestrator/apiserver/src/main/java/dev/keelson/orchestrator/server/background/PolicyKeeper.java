package dev.keelson.orchestrator.server.background;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.policy.Policies;
import dev.keelson.orchestrator.admission.policy.TypeCheck;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Activates policies, and reports that in their status, because users wait for it. Also reports type errors. */
public record PolicyKeeper(Policies policies, TypeCheck types, Lookup lookup) implements Observer {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyKeeper.class);
  public static final String PLURAL = "validatingadmissionpolicies";

  @Override
  public void put(ObjectNode policy) {
    policies.put(policy);
    long generation = Metadata.generation(policy);
    if (policy.path("status").path("observedGeneration").asLong() >= generation) {
      return;
    }
    var warnings = types.warnings(policy);
    try {
      lookup.change("admissionregistration.k8s.io", PLURAL, "", Metadata.name(policy), current -> {
        var status = current.withObjectProperty("status");
        if (status.path("observedGeneration").asLong() < generation) {
          var checked = status.put("observedGeneration", generation).putObject("typeChecking");
          if (!warnings.isEmpty()) {
            checked.set("expressionWarnings", warnings);
          }
        }
        return current;
      });
    } catch (RuntimeException lost) {
      LOG.debug("Failed to update the status of ValidatingAdmissionPolicy {}; will retry when it changes",
          Metadata.name(policy), lost);
    }
  }

  @Override
  public void remove(ObjectNode policy) {
    policies.remove(policy);
  }
}

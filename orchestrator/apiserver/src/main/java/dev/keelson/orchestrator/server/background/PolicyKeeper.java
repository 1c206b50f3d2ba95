package dev.keelson.orchestrator.server.background;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.policy.TypeCheck;
import dev.keelson.orchestrator.admission.policy.ValidatingPolicies;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.types.admissionregistration.v1.TypeChecking;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Activates ValidatingAdmissionPolicies, and writes observedGeneration, which users wait for, and type errors to their
 * status. Runs on the worker that watches them.
 */
public record PolicyKeeper(ValidatingPolicies policies, TypeCheck types, Lookup lookup) implements Observer {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyKeeper.class);
  public static final String PLURAL = "validatingadmissionpolicies";

  @Override
  public void put(ObjectNode object) {
    var policy = ValidatingAdmissionPolicy.of(object);
    policies.put(policy);
    long generation = policy.metadata().generation();
    if (policy.status().observedGeneration() >= generation) {
      return;
    }
    var warnings = types.warnings(policy);
    try {
      lookup.updateStatus("admissionregistration.k8s.io", PLURAL, "", policy.name(), current -> {
        var status = ValidatingAdmissionPolicy.of(current).editStatus();
        if (status.observedGeneration() < generation) {
          status.setObservedGeneration(generation)
              .setTypeChecking(TypeChecking.empty().setExpressionWarnings(warnings).omitEmpty());
        }
        return current;
      });
    } catch (RuntimeException lost) {
      LOG.debug("Failed to update the status of ValidatingAdmissionPolicy {}; will retry when it changes",
          policy.name(), lost);
    }
  }

  @Override
  public void remove(ObjectNode policy) {
    policies.remove(ValidatingAdmissionPolicy.of(policy));
  }
}

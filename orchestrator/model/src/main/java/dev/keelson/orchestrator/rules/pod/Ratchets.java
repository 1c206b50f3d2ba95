package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.Check;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Rules for pod specs that earlier releases did not have, and that stored workloads may break. They apply only where
 * a user introduces the violation: an object that has it stays updatable, and its controller can still create pods.
 */
public final class Ratchets {
  private static final List<Check> RULES = List.of(Ratchets::procMount, Ratchets::initResizePolicy);

  private Ratchets() {}

  /** {@code spec} finds the pod's spec in the object, and in the old one, which is missing on creation. */
  public static List<FieldError> errors(
      JsonNode object, JsonNode old, UnaryOperator<FieldValue> spec, Release release) {
    var errors = new ArrayList<FieldError>();
    if (object.path("metadata").path("ownerReferences").valueStream()
        .anyMatch(owner -> owner.path("controller").asBoolean(false))) {
      return errors;
    }
    for (var rule : RULES) {
      var found = violations(rule, object, spec, release);
      if (!found.isEmpty() && violations(rule, old, spec, release).isEmpty()) {
        errors.addAll(found);
      }
    }
    return errors;
  }

  private static List<FieldError> violations(
      Check rule, JsonNode object, UnaryOperator<FieldValue> spec, Release release) {
    var errors = new ArrayList<FieldError>();
    rule.on(spec.apply(FieldValue.of(object, errors, release)));
    return errors;
  }

  private static void procMount(FieldValue spec) {
    if (spec.enabled(Feature.PROC_MOUNT_TYPE) && !Security.hasUserNamespace(spec)) {
      Containers.all(spec).stream().map(container -> container.at("securityContext", "procMount"))
          .filter(mount -> mount.is("Unmasked"))
          .forEach(mount -> mount.invalid("`hostUsers` must be false to use `Unmasked`"));
    }
  }

  private static void initResizePolicy(FieldValue spec) {
    if (spec.enabled(Feature.IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS)) {
      spec.at("initContainers").items().stream().filter(container -> !container.at("restartPolicy").is("Always"))
          .flatMap(container -> container.at("resizePolicy").items().stream()).map(each -> each.at("restartPolicy"))
          .filter(policy -> policy.is("RestartContainer"))
          .forEach(policy -> policy.invalid("must not be set to 'RestartContainer' for non-sidecar initContainers"));
    }
  }
}

package dev.keelson.orchestrator.subresource;

import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.util.ArrayList;
import java.util.List;

/** Assigns a pod to a node (registry/core/pod's BindingREST). */
public final class PodBinding {
  private static final String CONDITION = "PodScheduled";

  private PodBinding() {}

  /**
   * Returns the bound pod, which shares its unchanged parts with the argument.
   *
   * @param now the time for the condition, in RFC 3339
   * @throws dev.keelson.orchestrator.status.Refusal 409 if the pod is already bound, terminating or gated
   */
  public static Pod bind(Pod pod, Binding binding, String now) {
    var name = pod.name();
    var node = binding.target().name();
    var assigned = pod.shallowCopy().setMetadata(pod.metadata().shallowCopy());
    copyPreconditions(assigned, binding);
    if (!assigned.metadata().equals(pod.metadata())) {
      return assigned; // the failed precondition is reported first
    }
    if (pod.isDeleting()) {
      throw Refusals.conflict("", "pods/binding", name,
          "pod " + name + " is being deleted, cannot be assigned to a host");
    }
    var bound = pod.spec().nodeName();
    if (!bound.isEmpty()) {
      throw Refusals.conflict("", "pods/binding", name,
          "pod " + name + " is already assigned to node \"" + bound + "\"");
    }
    if (!pod.spec().schedulingGates().isEmpty()) {
      throw Refusals.conflict("", "pods/binding", name, "pod " + name + " has non-empty .spec.schedulingGates");
    }
    assigned.setSpec(pod.spec().shallowCopy().setNodeName(node));
    // The setters copy the maps, which the stored pod shares.
    var metadata = assigned.metadata();
    if (!binding.metadata().annotations().isEmpty()) {
      metadata.setAnnotations(metadata.annotations()).editAnnotations().putAll(binding.metadata().annotations());
    }
    if (!binding.metadata().labels().isEmpty()) {
      metadata.setLabels(metadata.labels()).editLabels().putAll(binding.metadata().labels());
    }
    var status = pod.status().copy();
    markScheduled(status, now);
    return assigned.setStatus(status);
  }

  /** Copies the binding's UID and resourceVersion, so that the update rejects a pod that has changed since. */
  private static void copyPreconditions(Pod assigned, Binding binding) {
    if (!binding.uid().isEmpty()) {
      assigned.metadata().setUid(binding.uid());
    }
    if (!binding.metadata().resourceVersion().isEmpty()) {
      assigned.metadata().setResourceVersion(binding.metadata().resourceVersion());
    }
  }

  /** Refuses a binding that names no node. */
  public static void check(Binding binding) {
    var errors = new ArrayList<FieldError>();
    var kind = binding.target().kind();
    if (!kind.isEmpty() && !kind.equals("Node")) {
      errors.add(FieldError.notSupported("target.kind", kind, List.of("Node", "<empty>")));
    }
    if (binding.target().name().isEmpty()) {
      errors.add(FieldError.required("target.name", ""));
    }
    if (!errors.isEmpty()) {
      throw Refusals.invalid("", "Binding", binding.name(), errors);
    }
  }

  private static void markScheduled(PodStatus status, String now) {
    var existing = status.condition(CONDITION).orElse(PodCondition.ABSENT);
    var condition = PodCondition.empty().setType(CONDITION).setStatus("True");
    condition.setNull(PodCondition.LAST_PROBE_TIME_FIELD);
    if (existing.isTrue() && !existing.hasLastTransitionTime()) {
      condition.setNull(PodCondition.LAST_TRANSITION_TIME_FIELD);
    } else {
      condition.setLastTransitionTimeText(existing.isTrue() ? existing.lastTransitionTimeText() : now);
    }
    var conditions = status.editConditions();
    if (existing.isPresent()) {
      conditions.set(conditions.indexOf(existing), condition);
    } else {
      conditions.add(condition);
    }
  }
}

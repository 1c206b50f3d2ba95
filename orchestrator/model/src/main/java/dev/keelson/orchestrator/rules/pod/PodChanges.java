package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.rules.check.Difference;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerField;
import dev.keelson.orchestrator.rules.fields.core.v1.NodeSelectorTermField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSchedulingGateField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.TolerationField;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.view.View;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks which fields of an existing pod have changed (ValidatePodUpdate). */
public final class PodChanges {
  private static final String UPDATABLE = "pod updates may not change fields other than"
      + " `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations`"
      + " (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it"
      + " was previously negative)";

  private PodChanges() {}

  public static void validateUpdate(PodField pod, PodField old) {
    Pods.common(pod);
    annotations(pod, old);
    var spec = pod.spec();
    var before = old.spec();
    if (!spec.legacyRules()) {
      LabelKeys.check(spec);
    }
    for (var list : List.of(spec.containers(), spec.initContainers())) {
      if (list.size() != list.in(before).size()) {
        list.forbidden("pod updates may not add or remove containers");
        return;
      }
    }
    if (!deadline(spec.activeDeadlineSeconds(), before.activeDeadlineSeconds())) {
      return;
    }
    tolerations(spec.tolerations(), before.tolerations());
    gates(spec.schedulingGates(), before.schedulingGates());
    restUnchanged(spec, before);
  }

  /** Checks the annotations that decide how a node runs the pod. A status update can change them too. */
  static void annotations(PodField pod, PodField old) {
    mirror(pod, old);
    AppArmorAnnotations.validateUpdate(pod, old);
    FencingAnnotation.validateUpdate(pod, old);
  }

  private static void mirror(PodField pod, PodField old) {
    var key = "kubernetes.io/config.mirror";
    var after = pod.metadata().annotations().key(key);
    var before = old.metadata().annotations().key(key);
    if (before.present() && !SemanticEquality.same(before.node(), after.node())) {
      after.forbidden("may not remove or update mirror pod annotation");
    } else if (!before.present() && after.present()) {
      after.forbidden("may not add mirror pod annotation");
    }
  }

  /** Checks that the deadline is only set or shortened. Returns false if validation must stop. */
  private static boolean deadline(FieldValue deadline, FieldValue old) {
    if (!deadline.present()) {
      if (old.present()) {
        deadline.invalid(JsonNodeFactory.instance.nullNode(),
            "must not update from a positive integer to nil value");
      }
      return true;
    }
    if (deadline.number() < 0 || deadline.number() > Integer.MAX_VALUE) {
      Values.between(deadline, 0, Integer.MAX_VALUE);
      return false;
    }
    if (old.present() && deadline.number() > old.number()) {
      deadline.invalid("must be less than or equal to previous value");
      return false;
    }
    return true;
  }

  private static void tolerations(ListField<TolerationField> tolerations, ListField<TolerationField> old) {
    if (!withoutSeconds(tolerations).containsAll(withoutSeconds(old))) {
      tolerations.forbidden("existing toleration can not be modified except its tolerationSeconds");
    }
  }

  private static Set<String> withoutSeconds(ListField<TolerationField> tolerations) {
    return tolerations.stream()
        .map(each -> Stream.of(each.key(), each.operator(), each.value(), each.effect()).map(FieldValue::text)
            .collect(Collectors.joining("\n")))
        .collect(Collectors.toSet());
  }

  private static void gates(ListField<PodSchedulingGateField> gates, ListField<PodSchedulingGateField> old) {
    var before = old.stream().map(gate -> gate.name().text()).collect(Collectors.toCollection(HashSet::new));
    for (var gate : gates.stream().toList().reversed()) {
      var name = gate.name().text();
      if (before.add(name)) { // Kubernetes reports the last occurrence of a repeated name
        gate.name().forbidden("only deletion is allowed, but found new scheduling gate '" + name + "'");
      }
    }
  }

  /** Restores the mutable fields in a copy, and checks that nothing else differs. */
  private static void restUnchanged(PodSpecField spec, PodSpecField before) {
    if (same(spec, before) || !spec.node().isObject()) {
      return;
    }
    var munged = spec.view().copy();
    restoreInContainers(munged, before, ContainerField::image);
    restore(munged, before.activeDeadlineSeconds());
    restore(munged, before.schedulingGates());
    restore(munged, before.tolerations());
    var grace = before.terminationGracePeriodSeconds();
    if (grace.number() < 0 && spec.terminationGracePeriodSeconds().number() == 1) {
      restore(munged, grace);
    }
    if (!before.schedulingGates().blank()) {
      checkGatedUpdate(spec, before, munged);
    }
    if (!same(spec.with(munged.json()), before)) {
      spec.forbidden(UPDATABLE + "\n" + Difference.of(before.node(), munged.json()));
    }
  }

  private static boolean same(FieldValue value, FieldValue old) {
    return value.legacyRules() ? SemanticEquality.sameWithZeros(value.node(), old.node()) : value.sameAs(old);
  }

  /** Allows narrowing the node selector and node affinity of a pod with scheduling gates. */
  private static void checkGatedUpdate(PodSpecField spec, PodSpecField before, PodSpec munged) {
    var selector = spec.nodeSelector();
    var old = before.nodeSelector();
    for (var key : old.keys()) {
      if (!selector.key(key).is(old.key(key).text()) || (!spec.legacyRules() && !selector.key(key).present())) {
        selector.orEmptyMap().invalid("only additions to spec.nodeSelector are allowed (no mutations or deletions)");
        break;
      }
    }
    restore(munged, old);
    var affinity = spec.affinity().nodeAffinity();
    var oldAffinity = before.affinity().nodeAffinity();
    if (affinity.present() || oldAffinity.present()) {
      terms(affinity.requiredDuringSchedulingIgnoredDuringExecution().nodeSelectorTerms(),
          oldAffinity.requiredDuringSchedulingIgnoredDuringExecution().nodeSelectorTerms());
      restore(munged.editAffinity(), oldAffinity);
    }
    if (munged.affinity().isEmpty() && before.affinity().blank()) {
      restore(munged, before.affinity());
    }
  }

  /** Terms are ORed, so none may be added. Requirements within a term are ANDed, so they may be. */
  private static void terms(ListField<NodeSelectorTermField> terms, ListField<NodeSelectorTermField> old) {
    if (old.blank()) {
      return;
    }
    if (terms.size() != old.size()) {
      terms.orEmptyMap().invalid("no additions/deletions to non-empty NodeSelectorTerms list are allowed");
      return;
    }
    for (var i = 0; i < old.size(); i++) {
      if (!onlyAdds(terms.at(i), old.at(i))) {
        terms.at(i).invalid("only additions are allowed (no mutations or deletions)");
      }
    }
  }

  private static boolean onlyAdds(NodeSelectorTermField term, NodeSelectorTermField old) {
    if (old.matchExpressions().blank() && old.matchFields().blank()) {
      return term.matchExpressions().blank() && term.matchFields().blank(); // an empty term matches no node
    }
    return beginsWith(term.matchExpressions(), old.matchExpressions())
        && beginsWith(term.matchFields(), old.matchFields());
  }

  private static boolean beginsWith(FieldValue list, FieldValue old) {
    return IntStream.range(0, old.size()).allMatch(i -> SemanticEquality.same(list.at(i).node(), old.at(i).node()));
  }

  /** Gives a field of all app and init containers its old value. */
  static void restoreInContainers(PodSpec munged, PodSpecField before, Function<ContainerField, FieldValue> field) {
    for (int i = 0; i < munged.containers().size(); i++) {
      restore(munged.containers().get(i), field.apply(before.containers().at(i)));
    }
    for (int i = 0; i < munged.initContainers().size(); i++) {
      restore(munged.initContainers().get(i), field.apply(before.initContainers().at(i)));
    }
  }

  /** Restores a field's old value. Unlike a setter, it keeps empty and absent values distinct. */
  private static void restore(View struct, FieldValue old) {
    if (struct.isPresent() && old.node().isMissingNode()) {
      struct.tree().remove(old.fieldName());
    } else if (struct.isPresent()) {
      struct.tree().set(old.fieldName(), old.node());
    }
  }

  /** Rejects mirror pods: the node runs a static pod from its file, and would never start the new container. */
  public static void checkEphemeralAllowed(PodField stored) {
    if (!stored.legacyRules() && stored.metadata().annotations().key(Pods.MIRROR).present()) {
      stored.key("").forbidden("static pods do not support ephemeral containers");
    }
  }

  /** Checks that ephemeral containers are only added, and never changed or removed. */
  public static void validateEphemeralUpdate(PodField pod, PodField old) {
    Pods.common(pod);
    var containers = pod.spec().ephemeralContainers();
    for (var before : old.spec().ephemeralContainers()) {
      var name = before.name().text();
      var after = containers.stream().toList().reversed().stream().filter(each -> each.name().is(name)).findFirst();
      if (after.isEmpty()) {
        containers.forbidden("existing ephemeral containers \"" + name + "\" may not be removed\n");
      } else if (!same(after.get(), before)) {
        containers.forbidden("existing ephemeral containers \"" + name + "\" may not be changed\n"
            + Difference.of(before.node(), after.get().node()));
      }
    }
  }
}

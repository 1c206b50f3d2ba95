package dev.keelson.orchestrator.custom;

import dev.keelson.orchestrator.rules.access.ApiApproval;
import dev.keelson.orchestrator.rules.access.Conversions;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionCondition;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionNames;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Decides which names a CRD gets, and whether its resources are served (apiextensions' naming and establishing
 * controllers). A name is free unless another CRD of the group has it.
 */
public final class Establishment {
  private final CustomResourceDefinition definition;
  private final Set<String> resources = new LinkedHashSet<>();
  private final Set<String> kinds = new LinkedHashSet<>();
  private Optional<Condition> conflict = Optional.empty();

  /** A condition to write. Its time changes only when its status does. */
  private record Condition(String type, boolean isTrue, String reason, String message) {
    void write(CustomResourceDefinition definition, String now) {
      var conditions = definition.editStatus().editConditions();
      var condition = conditions.find(type).orElseGet(CustomResourceDefinitionCondition::empty);
      if (condition.isEmpty()) {
        conditions.add(condition);
      }
      var status = isTrue ? "True" : "False";
      var since = condition.status().equals(status) && condition.hasLastTransitionTime()
          ? condition.lastTransitionTimeText() : now;
      condition.setType(type).setStatus(status).setLastTransitionTimeText(since).setReason(reason).setMessage(message);
    }
  }

  private Establishment(CustomResourceDefinition definition) {
    this.definition = definition;
  }

  /** Returns a copy of the CRD with its new status. {@code all} are all CRDs, with or without this one. */
  public static CustomResourceDefinition of(
      CustomResourceDefinition definition, Collection<CustomResourceDefinition> all, String now) {
    var establishment = new Establishment(definition.copy());
    all.stream().filter(establishment::isOtherInGroup).forEach(establishment::reserve);
    return establishment.updateStatus(now);
  }

  private boolean isOtherInGroup(CustomResourceDefinition other) {
    return !other.name().equals(definition.name()) && other.spec().group().equals(definition.spec().group());
  }

  private void reserve(CustomResourceDefinition other) {
    var names = other.status().acceptedNames();
    resources.add(names.plural());
    resources.add(names.singular());
    resources.addAll(names.shortNames());
    kinds.add(names.kind());
    kinds.add(names.listKind());
  }

  private CustomResourceDefinition updateStatus(String now) {
    approval().ifPresent(condition -> condition.write(definition, now));
    var wanted = definition.spec().names();
    var accepted = definition.editStatus().editAcceptedNames();
    accept(wanted.plural(), resources, "PluralConflict", accepted::setPlural);
    accept(wanted.singular(), resources, "SingularConflict", accepted::setSingular);
    acceptShortNames(wanted.shortNames(), accepted);
    accept(wanted.kind(), kinds, "KindConflict", accepted::setKind);
    accept(wanted.listKind(), kinds, "ListKindConflict", accepted::setListKind);
    accepted.setCategories(wanted.categories()).omitEmpty();
    conflict.orElse(new Condition("NamesAccepted", true, "NoConflicts", "no conflicts found")).write(definition, now);
    if (!CrdResources.isEstablished(definition)) {
      established().write(definition, now);
    }
    return definition;
  }

  private Optional<Condition> approval() {
    if (!ApiApproval.isRequiredIn(definition.spec().group())) {
      return Optional.empty();
    }
    var annotation = definition.metadata().annotations().getOrDefault(ApiApproval.ANNOTATION, "");
    var approval = ApiApproval.of(annotation);
    return Optional.of(new Condition("KubernetesAPIApprovalPolicyConformant", approval == ApiApproval.APPROVED,
        approval.reason(), approval.message(annotation)));
  }

  private Condition established() {
    if (conflict.isPresent()) {
      return new Condition("Established", false, "NotAccepted", "not all names are accepted");
    }
    // Objects could not be converted until a controller has replaced the placeholder.
    return Conversions.isPlaceholder(definition.spec().conversion().webhook().clientConfig().caBundleText())
        ? new Condition("Established", false, "InvalidCABundle", "The conversion webhook CABundle is invalid")
        : new Condition("Established", true, "InitialNamesAccepted", "the initial names have been accepted");
  }

  private void accept(String name, Set<String> taken, String reason, Consumer<String> setter) {
    if (taken.contains(name)) {
      recordConflict(reason, List.of(name));
    } else {
      setter.accept(name);
    }
  }

  private void acceptShortNames(List<String> wanted, CustomResourceDefinitionNames accepted) {
    var taken = wanted.stream().filter(resources::contains).toList();
    if (taken.isEmpty()) {
      accepted.setShortNames(wanted);
    } else {
      recordConflict("ShortNamesConflict", taken);
    }
  }

  private void recordConflict(String reason, List<String> names) {
    var all = names.stream().map(name -> "\"" + name + "\" is already in use").collect(Collectors.joining(", "));
    conflict = Optional.of(new Condition("NamesAccepted", false, reason, names.size() > 1 ? "[" + all + "]" : all));
  }
}

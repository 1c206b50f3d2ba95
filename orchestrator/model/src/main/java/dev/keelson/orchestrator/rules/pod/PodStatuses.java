package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.Addresses;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerField;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerStatusField;
import dev.keelson.orchestrator.rules.fields.core.v1.LinuxContainerUserField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodConditionField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodIPField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodStatusField;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.HashSet;
import java.util.List;

/** Validates an update of a pod's status. */
final class PodStatuses {
  private PodStatuses() {}

  static void validateUpdate(PodField pod, PodField old) {
    PodChanges.annotations(pod, old);
    var status = pod.status();
    var spec = old.spec();
    conditions(status.conditions(), old.status().conditions());
    if (!pod.spec().nodeName().is(spec.nodeName().text())) {
      status.pseudoField("nodeName").forbidden("may not be changed directly");
    }
    var nominated = status.nominatedNodeName();
    if (!nominated.blank() && !nominated.is(old.status().nominatedNodeName().text())) {
      Values.subdomain(nominated);
      if (pod.enabled(Feature.CLEARING_NOMINATED_NODE_NAME_AFTER_BINDING) && !spec.nodeName().blank()) {
        nominated.forbidden("may not be set on pods that are already bound to a node");
      }
    }
    generation(status.observedGeneration());
    Values.unchanged(status.qosClass(), old.status().qosClass());
    staysTerminated(status.containerStatuses(), old, spec.containers(), spec.restartPolicy().text());
    if (!pod.legacyRules() && runsOnce(spec)) {
      staysTerminated(status.initContainerStatuses(), old, spec.initContainers(), "Never");
    }
    staysTerminated(status.ephemeralContainerStatuses(), old, Containers.ephemeralOf(spec), "Never");
    addresses(status);
    ResourceClaims.checkStatus(status.resourceClaimStatuses(), spec.resourceClaims());
    for (var list : List.of(status.containerStatuses(), status.initContainerStatuses(),
        status.ephemeralContainerStatuses())) {
      list.forEach(container -> user(container.user().linux()));
    }
  }

  /** Checks the conditions, but not the syntax of a type that the old status has. */
  private static void conditions(ListField<PodConditionField> conditions, ListField<PodConditionField> old) {
    var stored = new HashSet<String>();
    old.forEach(condition -> stored.add(condition.type().text()));
    for (var condition : conditions) {
      var type = condition.type();
      if (!type.legacyRules() && !stored.contains(type.text())) {
        Values.qualifiedName(condition.pseudoField("Type").with(type.node()));
      }
      generation(condition.observedGeneration());
    }
  }

  private static void addresses(PodStatusField status) {
    if (status.legacyRules()) {
      return;
    }
    for (var list : List.of(status.podIPs(), status.hostIPs().as(PodIPField::new))) {
      list.forEach(item -> Addresses.ip(item.with(item.ip().node())));
      families(list);
    }
    var first = status.hostIPs().at(0).ip();
    if (!status.hostIPs().blank() && !first.is(status.hostIP().text())) {
      first.invalid("must be equal to `hostIP`");
    }
  }

  private static void families(ListField<PodIPField> list) {
    if (list.size() < 2) {
      return;
    }
    var addresses = list.stream().map(item -> item.ip().text()).toList();
    // Leading zeros have their own error, and leave no doubt about the family.
    var invalid = addresses.stream()
        .filter(address -> IpSyntax.parse(address.replaceAll("\\b0+(?=\\d)", "")).isEmpty()).findFirst();
    invalid.ifPresent(address -> list.internalError(
        "failed to check for dual stack with error:invalid IP[" + addresses.indexOf(address) + "]: " + address));
    if (invalid.isPresent() || addresses.stream().map(IpSyntax::isV6).distinct().count() < addresses.size()) {
      var shown = JsonNodeFactory.instance.arrayNode(); // with the field name of Kubernetes' internal type
      addresses.forEach(address -> shown.addObject().put("IP", address));
      list.invalid(shown, "may specify no more than one IP for each IP family");
    }
  }

  private static void generation(FieldValue generation) {
    if (generation.number() < 0) {
      generation.invalid("must be a non-negative integer");
    }
  }

  private static void user(LinuxContainerUserField user) {
    Values.userOrGroupId(user.uid());
    Values.userOrGroupId(user.gid());
    user.supplementalGroups().forEach(Values::userOrGroupId);
  }

  /** Whether the pod never restarts a container. Other pods rerun their init containers in a new sandbox. */
  private static boolean runsOnce(PodSpecField spec) {
    return spec.containers().stream().map(container -> container.restartPolicy())
        .allMatch(own -> (own.present() ? own : spec.restartPolicy()).is("Never"))
        && Containers.all(spec).stream().allMatch(container -> container.restartPolicyRules().blank());
  }

  /** Checks that a terminated container stays terminated, unless a restart policy or rule allows a restart. */
  private static void staysTerminated(
      ListField<ContainerStatusField> statuses, PodField old, ListField<ContainerField> containers, String podPolicy) {
    var stored = statuses.in(old.status());
    for (int i = 0; i < stored.size(); i++) {
      var before = stored.at(i);
      var terminated = before.state().terminated();
      var name = before.name().text();
      if (!terminated.present() || restarts(old.spec(), containers, name, podPolicy, terminated.exitCode().number())) {
        continue;
      }
      for (var after : statuses) {
        if (after.name().is(name) && !after.state().terminated().present()) {
          after.shownAs(statuses.at(i)).state().forbidden("may not be transitioned to non-terminated state");
        }
      }
    }
  }

  private static boolean restarts(PodSpecField spec, ListField<ContainerField> containers, String name,
      String podPolicy, long exitCode) {
    var container = containers.stream().filter(each -> each.name().is(name)).findFirst()
        .orElseGet(() -> containers.at(0).with(MissingNode.getInstance()));
    return RestartRules.restarts(container, podPolicy, exitCode) || RestartRules.canRestartAll(spec);
  }
}

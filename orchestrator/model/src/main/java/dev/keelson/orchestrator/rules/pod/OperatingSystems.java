package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.SecurityContextField;
import java.util.Set;
import java.util.stream.Stream;

/** Validates {@code spec.os}, and refuses fields that the operating system does not have. */
final class OperatingSystems {
  private static final Set<String> NAMES = Set.of("linux", "windows");

  private OperatingSystems() {}

  static void check(PodSpecField spec) {
    if (!spec.os().present()) {
      return;
    }
    var name = spec.os().name();
    Values.oneOf(name.blank() ? name : name.shownAs(spec.os()), NAMES);
    if (spec.legacyRules()) {
      return;
    }
    var pod = spec.securityContext();
    var contexts = Containers.all(spec).stream().map(container -> container.securityContext()).toList();
    if (name.is("linux")) {
      Stream.concat(Stream.of(pod.windowsOptions()), contexts.stream().map(SecurityContextField::windowsOptions))
          .filter(FieldValue::present)
          .forEach(options -> options.forbidden("windows options cannot be set for a linux pod"));
    } else if (name.is("windows")) {
      notOnWindows(Stream.of(spec.hostUsers(), spec.shareProcessNamespace()));
      notOnWindows(Stream.of(spec.hostPID(), spec.hostIPC()).filter(FieldValue::flag));
      notOnWindows(Stream.of(pod.appArmorProfile(), pod.seLinuxOptions(), pod.seccompProfile(), pod.fsGroup(),
          pod.fsGroupChangePolicy(), pod.sysctls(), pod.runAsUser(), pod.runAsGroup(), pod.supplementalGroups(),
          pod.supplementalGroupsPolicy(), pod.seLinuxChangePolicy()));
      contexts.forEach(context -> notOnWindows(Stream.of(context.appArmorProfile(), context.seLinuxOptions(),
          context.seccompProfile(), context.capabilities(), context.readOnlyRootFilesystem(), context.privileged(),
          context.allowPrivilegeEscalation(), context.procMount(), context.runAsUser(), context.runAsGroup())));
    }
  }

  private static void notOnWindows(Stream<FieldValue> fields) {
    fields.filter(field -> field.present() && !(field.node().isArray() && field.blank()))
        .forEach(field -> field.forbidden("cannot be set for a windows pod"));
  }
}

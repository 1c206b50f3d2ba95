package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates {@code spec.os}, and refuses fields that the operating system does not have. */
final class OperatingSystems {
  private static final Set<String> NAMES = Set.of("linux", "windows");
  private static final List<String> LINUX_OF_PODS = List.of("appArmorProfile", "seLinuxOptions", "seccompProfile",
      "fsGroup", "fsGroupChangePolicy", "sysctls", "runAsUser", "runAsGroup", "supplementalGroups",
      "supplementalGroupsPolicy", "seLinuxChangePolicy");
  private static final List<String> LINUX_OF_CONTAINERS = List.of("appArmorProfile", "seLinuxOptions",
      "seccompProfile", "capabilities", "readOnlyRootFilesystem", "privileged", "allowPrivilegeEscalation",
      "procMount", "runAsUser", "runAsGroup");

  private OperatingSystems() {}

  static void check(FieldValue spec) {
    if (!spec.at("os").present()) {
      return;
    }
    var name = spec.at("os", "name");
    Values.oneOf(name.blank() ? name : name.shownAs(spec.at("os")), NAMES);
    if (!spec.exact()) {
      return;
    }
    var contexts = Containers.all(spec).stream().map(container -> container.at("securityContext")).toList();
    if (name.is("linux")) {
      Stream.concat(Stream.of(spec.at("securityContext")), contexts.stream())
          .map(context -> context.at("windowsOptions")).filter(FieldValue::present)
          .forEach(options -> options.forbidden("windows options cannot be set for a linux pod"));
    } else if (name.is("windows")) {
      notOnWindows(Stream.of("hostUsers", "shareProcessNamespace").map(spec::at));
      notOnWindows(Stream.of("hostPID", "hostIPC").map(spec::at).filter(FieldValue::flag));
      notOnWindows(LINUX_OF_PODS.stream().map(spec.at("securityContext")::at));
      contexts.forEach(context -> notOnWindows(LINUX_OF_CONTAINERS.stream().map(context::at)));
    }
  }

  private static void notOnWindows(Stream<FieldValue> fields) {
    fields.filter(field -> field.present() && !(field.node().isArray() && field.blank()))
        .forEach(field -> field.forbidden("cannot be set for a windows pod"));
  }
}

package dev.keelson.orchestrator.admission.podsecurity;

import dev.keelson.orchestrator.types.core.v1.AppArmorProfile;
import dev.keelson.orchestrator.types.core.v1.SELinuxOptions;
import dev.keelson.orchestrator.types.core.v1.SeccompProfile;
import dev.keelson.orchestrator.types.core.v1.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks for AppArmor, SELinux and seccomp profiles. */
final class ProfileChecks {
  private static final Set<String> CONFINED = Set.of("RuntimeDefault", "Localhost");
  private static final Set<String> CONTAINER_TYPES =
      Set.of("", "container_t", "container_init_t", "container_kvm_t");
  private static final String ENGINE_TYPE = "container_engine_t";
  private static final int ENGINE_SINCE = 31;
  private static final String APP_ARMOR_PREFIX = "container.apparmor.security.beta.kubernetes.io/";
  private static final String SECCOMP_POD = "seccomp.security.alpha.kubernetes.io/pod";
  private static final String SECCOMP_PREFIX = "container.seccomp.security.alpha.kubernetes.io/";

  private ProfileChecks() {}

  static Optional<Finding> appArmor(PodView pod) {
    var types = pod.securityContexts().map(SecurityContext::appArmorProfile).filter(ProfileChecks::isUnconfined)
        .map(AppArmorProfile::typeText).distinct().sorted().toList();
    var offenders = pod.offenders(each -> isUnconfined(each.appArmorProfile()));
    var annotations = new TreeSet<String>();
    for (var annotation : pod.metadata().annotations().entrySet()) {
      var profile = annotation.getValue();
      boolean confined = profile.isEmpty() || profile.equals("runtime/default") || profile.startsWith("localhost/");
      if (annotation.getKey().startsWith(APP_ARMOR_PREFIX) && !confined) {
        annotations.add(annotation.getKey() + "=\"" + profile + "\"");
      }
    }
    var values = new ArrayList<>(types);
    values.addAll(annotations);
    var all = new ArrayList<String>();
    if (!offenders.isEmpty()) {
      all.add(offenders);
    }
    if (!annotations.isEmpty()) {
      all.add(Wording.pluralize("annotation", annotations));
    }
    return all.isEmpty() ? Finding.NONE : Finding.of(Wording.pluralize("forbidden AppArmor profile", values),
        String.join(" and ", all) + " must not set AppArmor profile type to " + Wording.quoted(values));
  }

  static Optional<Finding> seLinux(PodView pod, int minor) {
    var offenders = pod.offenders(each -> isForbidden(each.seLinuxOptions(), minor));
    if (offenders.isEmpty()) {
      return Finding.NONE;
    }
    var options = pod.securityContexts().map(SecurityContext::seLinuxOptions).toList();
    var types = new TreeSet<String>();
    options.stream().map(SELinuxOptions::type).filter(type -> !isContainerType(type, minor)).forEach(types::add);
    var faults = new ArrayList<String>();
    if (!types.isEmpty()) {
      faults.add(Wording.pluralize("type", types) + " " + Wording.quoted(types));
    }
    if (options.stream().anyMatch(each -> !each.user().isEmpty())) {
      faults.add("user may not be set");
    }
    if (options.stream().anyMatch(each -> !each.role().isEmpty())) {
      faults.add("role may not be set");
    }
    return Finding.of("seLinuxOptions",
        offenders + " set forbidden securityContext.seLinuxOptions: " + String.join("; ", faults));
  }

  /** Checks the annotations that selected seccomp profiles before Kubernetes 1.19. */
  static Optional<Finding> seccompAnnotations(PodView pod) {
    var forbidden = new TreeSet<String>();
    var keys = new ArrayList<>(List.of(SECCOMP_POD));
    pod.containers().forEach(container -> keys.add(SECCOMP_PREFIX + container.name()));
    for (var key : keys) {
      var profile = pod.metadata().annotations().find(key).orElse("runtime/default");
      boolean confined = profile.equals("runtime/default") || profile.equals("docker/default")
          || profile.startsWith("localhost/");
      if (!confined) {
        forbidden.add(key + "=\"" + profile + "\"");
      }
    }
    return forbidden.isEmpty() ? Finding.NONE : Finding.of("seccompProfile",
        "forbidden " + Wording.pluralize("annotation", forbidden) + " " + String.join(", ", forbidden));
  }

  static Optional<Finding> seccomp(PodView pod) {
    var offenders = pod.offenders(each -> isUnconfined(each.seccompProfile()));
    if (offenders.isEmpty()) {
      return Finding.NONE;
    }
    var types = pod.securityContexts().map(SecurityContext::seccompProfile).filter(ProfileChecks::isUnconfined)
        .map(SeccompProfile::typeText).distinct().sorted().toList();
    return Finding.of("seccompProfile",
        offenders + " must not set securityContext.seccompProfile.type to " + Wording.quoted(types));
  }

  static Optional<Finding> seccompRequired(PodView pod) {
    var bad = seccomp(pod);
    if (bad.isPresent() || pod.security().hasSeccompProfile()) {
      return bad;
    }
    var unconfined = pod.containersWhere(each -> !each.hasSeccompProfile());
    return unconfined.isEmpty() ? Finding.NONE : Finding.of("seccompProfile", "pod or "
        + Wording.containers(unconfined) + " must set securityContext.seccompProfile.type to \"RuntimeDefault\" or"
        + " \"Localhost\"");
  }

  private static boolean isUnconfined(AppArmorProfile profile) {
    return profile.isPresent() && !CONFINED.contains(profile.typeText());
  }

  private static boolean isUnconfined(SeccompProfile profile) {
    return profile.isPresent() && !CONFINED.contains(profile.typeText());
  }

  private static boolean isForbidden(SELinuxOptions options, int minor) {
    return !isContainerType(options.type(), minor) || !options.user().isEmpty() || !options.role().isEmpty();
  }

  private static boolean isContainerType(String type, int minor) {
    return CONTAINER_TYPES.contains(type) || (minor >= ENGINE_SINCE && type.equals(ENGINE_TYPE));
  }
}

package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.AppArmorProfileField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.SeccompProfileField;
import dev.keelson.orchestrator.rules.fields.core.v1.SecurityContextField;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates security contexts of pods and containers. */
final class Security {
  private static final int SYSCTL_CHARACTERS_MAX = 253;
  private static final String SYSCTL = "^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$";
  private static final Pattern SYSCTL_PATTERN = Pattern.compile(SYSCTL);
  private static final Pattern NETWORK_SYSCTLS = Pattern.compile("net[./].*");
  private static final Pattern IPC_SYSCTLS =
      Pattern.compile("kernel[./](sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)|fs[./]mqueue[./].*");
  private static final Set<String> PROFILES = Set.of("Localhost", "RuntimeDefault", "Unconfined");

  private Security() {}

  static void pod(PodSpecField spec) {
    var context = spec.securityContext();
    List.of(context.fsGroup(), context.runAsUser(), context.runAsGroup()).forEach(Values::userOrGroupId);
    context.supplementalGroups().forEach(Values::userOrGroupId);
    if (spec.shareProcessNamespace().flag() && spec.hostPID().flag()) {
      context.pseudoField("shareProcessNamespace").with(spec.shareProcessNamespace().node())
          .invalid("ShareProcessNamespace and HostPID cannot both be enabled");
    }
    sysctls(spec);
    Values.supportedIfPresent(context.fsGroupChangePolicy(), Set.of("OnRootMismatch", "Always"));
    profiles(context.seccompProfile(), context.appArmorProfile());
    Values.supportedIfPresent(context.supplementalGroupsPolicy(), Set.of("Merge", "Strict"));
    // MountOption needs the feature SELinuxMount, which is off by default.
    Values.supportedIfPresent(context.seLinuxChangePolicy(),
        spec.legacyRules() ? Set.of("Recursive", "MountOption") : Set.of("Recursive"));
  }

  static void userNamespace(PodSpecField spec) {
    if (!spec.hostUsers().present() || spec.hostUsers().flag()) {
      maskedProc(spec);
      return;
    }
    var why = "when `hostUsers` is false";
    Stream.of(spec.hostNetwork(), spec.pseudoField("HostPID").with(spec.hostPID().node()),
            spec.pseudoField("HostIPC").with(spec.hostIPC().node()))
        .filter(FieldValue::flag).forEach(field -> field.forbidden(why));
    Containers.all(spec).stream().map(container -> container.volumeDevices()).filter(devices -> !devices.blank())
        .forEach(devices -> devices.forbidden(why));
  }

  private static void maskedProc(PodSpecField spec) {
    if (!spec.legacyRules() && spec.enabled(Feature.PROC_MOUNT_TYPE)) {
      Containers.all(spec).stream().map(container -> container.securityContext().procMount())
          .filter(mount -> mount.is("Unmasked"))
          .forEach(mount -> mount.invalid("`hostUsers` must be false to use `Unmasked`"));
    }
  }

  static void container(SecurityContextField context) {
    Values.userOrGroupId(context.runAsUser());
    Values.userOrGroupId(context.runAsGroup());
    profiles(context.seccompProfile(), context.appArmorProfile());
    Values.supportedIfPresent(context.procMount(), Set.of("Default", "Unmasked"));
    var escalation = context.allowPrivilegeEscalation();
    if (escalation.present() && !escalation.flag()) {
      if (context.privileged().flag()) {
        context.invalid("cannot set `allowPrivilegeEscalation` to false and `privileged` to true");
      }
      if (Values.texts(context.capabilities().add()).contains("CAP_SYS_ADMIN")) {
        context.invalid("cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN");
      }
    }
  }

  private static void sysctls(PodSpecField spec) {
    var names = new HashSet<String>();
    for (var sysctl : spec.securityContext().sysctls()) {
      var name = sysctl.name();
      if (name.blank()) {
        name.required("");
      } else if (name.text().length() > SYSCTL_CHARACTERS_MAX || !SYSCTL_PATTERN.matcher(name.text()).matches()) {
        name.invalid("must have at most " + SYSCTL_CHARACTERS_MAX + " characters and match regex " + SYSCTL);
      } else if (!names.add(name.text())) {
        name.duplicate();
      }
      notInHostNamespace(name, NETWORK_SYSCTLS, spec.hostNetwork());
      notInHostNamespace(name, IPC_SYSCTLS, spec.hostIPC());
    }
  }

  /** @param host the field that gives the pod the host's namespace, which these sysctls would then change */
  private static void notInHostNamespace(FieldValue name, Pattern sysctls, FieldValue host) {
    if (!host.legacyRules() && host.flag() && sysctls.matcher(name.text()).matches()) {
      name.invalid("may not be specified when '" + host.fieldName() + "' is true");
    }
  }

  private static void profiles(SeccompProfileField seccomp, AppArmorProfileField appArmor) {
    profile(seccomp, "seccomp");
    profile(SeccompProfileField.of(appArmor), "AppArmor");
  }

  private static void profile(SeccompProfileField profile, String name) {
    if (!profile.present()) {
      return;
    }
    var type = profile.type();
    if (type.blank()) {
      type.required("type is required when " + profile.fieldName() + " is set");
    } else {
      Values.supported(type, PROFILES);
    }
    if (name.equals("AppArmor") && !PROFILES.contains(type.text())) {
      return;
    }
    var local = profile.localhostProfile();
    boolean missing = (!local.legacyRules() && name.equals("seccomp")) ? !local.present() : local.blank();
    if (type.is("Localhost") && missing) {
      local.required("must be set when " + name + " type is Localhost");
    } else if (!type.is("Localhost") && local.present()) {
      local.invalid(name.equals("seccomp") ? profile.node() : local.node(),
          "can only be set when " + name + " type is Localhost");
    } else if (local.present() && name.equals("seccomp")) {
      Paths.descending(local);
    }
  }
}

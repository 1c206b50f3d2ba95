package dev.keelson.agent.runtime.config;

import static dev.keelson.orchestrator.types.core.v1.SupplementalGroupsPolicy.STRICT;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.spec.AppArmorRequest;
import dev.keelson.agent.runtime.cri.proto.Capability;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.agent.runtime.cri.proto.Int64Value;
import dev.keelson.agent.runtime.cri.proto.LinuxContainerSecurityContext;
import dev.keelson.agent.runtime.cri.proto.NamespaceOption;
import dev.keelson.agent.runtime.cri.proto.ProfileType;
import dev.keelson.agent.runtime.cri.proto.SELinuxOption;
import dev.keelson.agent.runtime.cri.proto.SecurityProfile;
import dev.keelson.agent.runtime.cri.proto.SupplementalGroupsPolicy;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSecurityContext;
import dev.keelson.orchestrator.types.core.v1.ProcMountType;
import dev.keelson.orchestrator.types.core.v1.SELinuxOptions;
import dev.keelson.orchestrator.types.core.v1.SeccompProfileType;
import dev.keelson.orchestrator.types.core.v1.SecurityContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Computes the CRI security options of a container from its security context, which overrides its pod's. */
public final class SecurityOptions {
  /** The paths that are masked unless procMount is Unmasked. */
  private static final List<String> MASKED = List.of("/proc/asound", "/proc/acpi", "/proc/kcore", "/proc/keys",
      "/proc/interrupts", "/proc/latency_stats", "/proc/timer_list", "/proc/timer_stats", "/proc/sched_debug",
      "/proc/scsi", "/sys/firmware", "/sys/devices/virtual/powercap");

  private static final List<String> READ_ONLY =
      List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");

  /** Where kubelet looks for profiles that pods name. */
  private static final Path SECCOMP_PROFILES = Path.of("/var/lib/kubelet/seccomp");

  private final PodSecurityContext pod;
  private final SecurityContext containerContext;
  private final Optional<AppArmorRequest> appArmor;

  /** Names the pod and the container in error messages. */
  private final String subject;

  private SecurityOptions(Pod pod, Container container) {
    this.pod = pod.spec().securityContext();
    this.containerContext = container.securityContext();
    this.appArmor = AppArmorRequest.of(pod, container);
    this.subject = "(pod: \"" + pod.name() + "_" + pod.namespace() + "("
        + pod.uid() + ")\", container: " + container.name() + ")";
  }

  /**
   * Returns the options for one container.
   *
   * @param image specifies the user if nothing else does
   * @param seccompDefault whether a container without a profile gets the runtime's default instead of none
   * @throws ConfigFailure if the container must not run as root and would
   */
  public static LinuxContainerSecurityContext of(
      NamespaceOption namespaces, Pod pod, Container container, Image image, boolean seccompDefault)
      throws ConfigFailure {
    return new SecurityOptions(pod, container).build(namespaces, image, seccompDefault);
  }

  private LinuxContainerSecurityContext build(NamespaceOption namespaces, Image image, boolean seccompDefault)
      throws ConfigFailure {
    boolean privileged = containerContext.privileged().orElse(false);
    var security = LinuxContainerSecurityContext.newBuilder()
        .setPrivileged(privileged)
        .setNamespaceOptions(namespaces)
        .setReadonlyRootfs(containerContext.readOnlyRootFilesystem().orElse(false))
        .setNoNewPrivs(!containerContext.allowPrivilegeEscalation().orElse(true))
        .setSeccomp(seccomp(privileged, seccompDefault));
    if (!privileged && appArmor.isPresent()) {
      security.setApparmor(appArmor(appArmor.get()));
    }
    seLinux(containerContext.hasSeLinuxOptions() ? containerContext.seLinuxOptions() : pod.seLinuxOptions())
        .ifPresent(security::setSelinuxOptions);
    if (containerContext.procMount() != ProcMountType.UNMASKED && !privileged) {
      security.addAllMaskedPaths(MASKED).addAllReadonlyPaths(READ_ONLY);
    }
    security.setCapabilities(Capability.newBuilder()
        .addAllAddCapabilities(containerContext.capabilities().add())
        .addAllDropCapabilities(containerContext.capabilities().drop()));
    setUserAndGroups(security, image);
    return security.build();
  }

  private void setUserAndGroups(LinuxContainerSecurityContext.Builder security, Image image) throws ConfigFailure {
    var user = containerContext.hasRunAsUser() ? containerContext.runAsUser() : pod.runAsUser();
    if (containerContext.runAsNonRoot().or(pod::runAsNonRoot).orElse(false)) {
      refuseRoot(user, image);
    }
    if (user.isPresent()) {
      security.setRunAsUser(Int64Value.newBuilder().setValue(user.getAsLong()));
    } else if (image.hasUid()) {
      security.setRunAsUser(image.getUid());
    } else if (!image.getUsername().isEmpty()) {
      security.setRunAsUsername(image.getUsername());
    }
    var group = containerContext.hasRunAsGroup() ? containerContext.runAsGroup() : pod.runAsGroup();
    if (group.isPresent()) {
      security.setRunAsGroup(Int64Value.newBuilder().setValue(group.getAsLong()));
      if (!security.hasRunAsUser() && security.getRunAsUsername().isEmpty()) {
        // The default user is root, and runtimes accept no group without a user.
        security.setRunAsUser(Int64Value.getDefaultInstance());
      }
    }
    if (pod.supplementalGroupsPolicy() == STRICT) {
      security.setSupplementalGroupsPolicy(SupplementalGroupsPolicy.Strict);
    }
    security.addAllSupplementalGroups(pod.supplementalGroups());
    pod.fsGroup().ifPresent(security::addSupplementalGroups);
  }

  private void refuseRoot(OptionalLong user, Image image) throws ConfigFailure {
    if (user.isPresent()) {
      if (user.getAsLong() == 0) {
        throw new ConfigFailure("container's runAsUser breaks non-root policy " + subject);
      }
    } else if (!image.getUsername().isEmpty()) {
      throw new ConfigFailure("container has runAsNonRoot and image has non-numeric user (" + image.getUsername()
          + "), cannot verify user is non-root " + subject);
    } else if (image.getUid().getValue() == 0) {
      throw new ConfigFailure("container has runAsNonRoot and image will run as root " + subject);
    }
  }

  private SecurityProfile seccomp(boolean privileged, boolean seccompDefault) {
    var profile = containerContext.hasSeccompProfile() ? containerContext.seccompProfile() : pod.seccompProfile();
    var ifUnset = seccompDefault ? SeccompProfileType.RUNTIME_DEFAULT : SeccompProfileType.UNCONFINED;
    var built = SecurityProfile.newBuilder();
    return switch (privileged ? SeccompProfileType.UNCONFINED : profile.type().orElse(ifUnset)) {
      case RUNTIME_DEFAULT -> built.setProfileType(ProfileType.RuntimeDefault).build();
      case LOCALHOST -> built.setProfileType(ProfileType.Localhost)
          .setLocalhostRef(SECCOMP_PROFILES.resolve(profile.localhostProfile().orElse("")).toString()).build();
      default -> built.setProfileType(ProfileType.Unconfined).build();
    };
  }

  /** The runtime reports an error if a named profile is not loaded in the kernel. */
  private SecurityProfile appArmor(AppArmorRequest profile) throws ConfigFailure {
    var built = SecurityProfile.newBuilder();
    return switch (profile.type()) {
      case RUNTIME_DEFAULT -> built.setProfileType(ProfileType.RuntimeDefault).build();
      case LOCALHOST -> built.setProfileType(ProfileType.Localhost).setLocalhostRef(profile.name()).build();
      case UNCONFINED -> built.setProfileType(ProfileType.Unconfined).build();
      case INVALID -> throw new ConfigFailure("invalid AppArmor profile name: \"" + profile.name()
          + "\"; use runtime/default, unconfined or localhost/NAME " + subject);
    };
  }

  /** Empty if the runtime is to choose the label. */
  static Optional<SELinuxOption> seLinux(SELinuxOptions options) {
    return options.toOptional().map(given -> SELinuxOption.newBuilder()
        .setUser(given.user()).setRole(given.role())
        .setType(given.type()).setLevel(given.level()).build());
  }
}

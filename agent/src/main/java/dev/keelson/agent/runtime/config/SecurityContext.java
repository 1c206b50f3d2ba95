package dev.keelson.agent.runtime.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.spec.AppArmorProfile;
import dev.keelson.agent.runtime.cri.proto.Capability;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.agent.runtime.cri.proto.Int64Value;
import dev.keelson.agent.runtime.cri.proto.LinuxContainerSecurityContext;
import dev.keelson.agent.runtime.cri.proto.NamespaceOption;
import dev.keelson.agent.runtime.cri.proto.ProfileType;
import dev.keelson.agent.runtime.cri.proto.SELinuxOption;
import dev.keelson.agent.runtime.cri.proto.SecurityProfile;
import dev.keelson.agent.runtime.cri.proto.SupplementalGroupsPolicy;
import dev.keelson.orchestrator.object.Metadata;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Computes the CRI security options of a container from its own security context and its pod's; the container's values
 * win.
 */
public final class SecurityContext {
  /** What a container does not see of the kernel unless its procMount says so. */
  private static final List<String> MASKED = List.of("/proc/asound", "/proc/acpi", "/proc/kcore", "/proc/keys",
      "/proc/interrupts", "/proc/latency_stats", "/proc/timer_list", "/proc/timer_stats", "/proc/sched_debug",
      "/proc/scsi", "/sys/firmware", "/sys/devices/virtual/powercap");

  private static final List<String> READ_ONLY =
      List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");

  /** Where kubelet looks for profiles that pods name. */
  private static final Path SECCOMP_PROFILES = Path.of("/var/lib/kubelet/seccomp");

  private final JsonNode pod;
  private final JsonNode own;
  private final Optional<AppArmorProfile> appArmor;

  /** Whom a message is about. */
  private final String subject;

  private SecurityContext(ObjectNode pod, JsonNode container) {
    this.pod = pod.path("spec").path("securityContext");
    this.own = container.path("securityContext");
    this.appArmor = AppArmorProfile.of(pod, container);
    this.subject = "(pod: \"" + Metadata.name(pod) + "_" + Metadata.namespace(pod) + "("
        + Metadata.uid(pod) + ")\", container: " + container.path("name").asText() + ")";
  }

  /**
   * The options for one container.
   *
   * @param image specifies the user if nothing else does
   * @param seccompDefault whether a container without a profile gets the runtime's default instead of none
   * @throws ConfigFailure if the container must not run as root and would
   */
  public static LinuxContainerSecurityContext of(
      NamespaceOption namespaces, ObjectNode pod, JsonNode container, Image image, boolean seccompDefault)
      throws ConfigFailure {
    return new SecurityContext(pod, container).build(namespaces, image, seccompDefault);
  }

  private LinuxContainerSecurityContext build(NamespaceOption namespaces, Image image, boolean seccompDefault)
      throws ConfigFailure {
    boolean privileged = own.path("privileged").asBoolean(false);
    var security = LinuxContainerSecurityContext.newBuilder()
        .setPrivileged(privileged)
        .setNamespaceOptions(namespaces)
        .setReadonlyRootfs(own.path("readOnlyRootFilesystem").asBoolean(false))
        .setNoNewPrivs(!own.path("allowPrivilegeEscalation").asBoolean(true))
        .setSeccomp(seccomp(privileged, seccompDefault));
    if (!privileged && appArmor.isPresent()) {
      security.setApparmor(appArmor(appArmor.get()));
    }
    seLinux(either("seLinuxOptions")).ifPresent(security::setSelinuxOptions);
    if (!own.path("procMount").asText("").equals("Unmasked") && !privileged) {
      security.addAllMaskedPaths(MASKED).addAllReadonlyPaths(READ_ONLY);
    }
    var capabilities = Capability.newBuilder();
    own.path("capabilities").path("add").forEach(each -> capabilities.addAddCapabilities(each.asText()));
    own.path("capabilities").path("drop").forEach(each -> capabilities.addDropCapabilities(each.asText()));
    security.setCapabilities(capabilities);
    account(security, image);
    return security.build();
  }

  private void account(LinuxContainerSecurityContext.Builder security, Image image) throws ConfigFailure {
    var user = either("runAsUser");
    if (either("runAsNonRoot").asBoolean(false)) {
      refuseRoot(user, image);
    }
    if (user.isNumber()) {
      security.setRunAsUser(Int64Value.newBuilder().setValue(user.asLong()));
    } else if (image.hasUid()) {
      security.setRunAsUser(image.getUid());
    } else if (!image.getUsername().isEmpty()) {
      security.setRunAsUsername(image.getUsername());
    }
    var group = either("runAsGroup");
    if (group.isNumber()) {
      security.setRunAsGroup(Int64Value.newBuilder().setValue(group.asLong()));
      if (!security.hasRunAsUser() && security.getRunAsUsername().isEmpty()) {
        // The default user is root, and runtimes accept no group without a user.
        security.setRunAsUser(Int64Value.getDefaultInstance());
      }
    }
    if (pod.path("supplementalGroupsPolicy").asText("").equals("Strict")) {
      security.setSupplementalGroupsPolicy(SupplementalGroupsPolicy.Strict);
    }
    pod.path("supplementalGroups").forEach(each -> security.addSupplementalGroups(each.asLong()));
    if (pod.path("fsGroup").isNumber()) {
      security.addSupplementalGroups(pod.path("fsGroup").asLong());
    }
  }

  private void refuseRoot(JsonNode user, Image image) throws ConfigFailure {
    if (user.isNumber()) {
      if (user.asLong() == 0) {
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
    var profile = either("seccompProfile");
    var built = SecurityProfile.newBuilder();
    return switch (privileged ? "" : profile.path("type").asText(seccompDefault ? "RuntimeDefault" : "")) {
      case "RuntimeDefault" -> built.setProfileType(ProfileType.RuntimeDefault).build();
      case "Localhost" -> built.setProfileType(ProfileType.Localhost)
          .setLocalhostRef(SECCOMP_PROFILES.resolve(profile.path("localhostProfile").asText()).toString()).build();
      default -> built.setProfileType(ProfileType.Unconfined).build();
    };
  }

  /** A profile that is named is loaded in the kernel, and the runtime says so if it is not. */
  private SecurityProfile appArmor(AppArmorProfile profile) throws ConfigFailure {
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
  static Optional<SELinuxOption> seLinux(JsonNode options) {
    return Optional.of(options).filter(JsonNode::isObject).map(given -> SELinuxOption.newBuilder()
        .setUser(given.path("user").asText("")).setRole(given.path("role").asText(""))
        .setType(given.path("type").asText("")).setLevel(given.path("level").asText("")).build());
  }

  private JsonNode either(String field) {
    return own.hasNonNull(field) ? own.path(field) : pod.path(field);
  }
}

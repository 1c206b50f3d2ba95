package dev.keelson.agent.admission;

import dev.keelson.agent.admission.AdmissionChecks.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kernel parameters that pods may set: those that do not affect other pods, and those that the operator allows.
 *
 * @param patterns names; a trailing star matches any suffix
 */
public record Sysctls(List<String> patterns) {
  /** Kubelet's safe sysctls. */
  private static final List<String> SAFE = List.of("kernel.shm_rmid_forced", "net.ipv4.ip_local_port_range",
      "net.ipv4.tcp_syncookies", "net.ipv4.ping_group_range", "net.ipv4.ip_unprivileged_port_start",
      "net.ipv4.ip_local_reserved_ports", "net.ipv4.tcp_keepalive_time", "net.ipv4.tcp_fin_timeout",
      "net.ipv4.tcp_keepalive_intvl", "net.ipv4.tcp_keepalive_probes", "net.ipv4.tcp_rmem", "net.ipv4.tcp_wmem");

  public Sysctls {
    patterns = Stream.concat(SAFE.stream(), patterns.stream().map(Sysctls::dotted)).toList();
    patterns.stream().filter(pattern -> namespace(pattern).isEmpty()).findFirst().ifPresent(shared -> {
      throw new IllegalArgumentException("\"" + shared + "\" is not a namespaced sysctl; only kernel.sem,"
          + " kernel.shm*, kernel.msg*, fs.mqueue.* and net.* can be allowed");
    });
  }

  /** Returns why the pod is rejected; empty if all its sysctls are allowed. */
  public Optional<Refusal> refusal(Pod pod) {
    var spec = pod.spec();
    for (var sysctl : spec.securityContext().sysctls()) {
      var name = dotted(sysctl.name());
      var namespace = namespace(name);
      if (patterns.stream().noneMatch(pattern -> matches(pattern, name))) {
        return refusal("\"" + name + "\" not allowlisted");
      }
      if (namespace.equals("ipc") ? spec.hostIPC() : namespace.equals("net") && spec.hostNetwork()) {
        return refusal("\"" + name + "\" not allowed with host " + namespace + " enabled");
      }
    }
    return Optional.empty();
  }

  private static Optional<Refusal> refusal(String why) {
    return Optional.of(new Refusal("SysctlForbidden", "forbidden sysctl: " + why));
  }

  private static boolean matches(String pattern, String name) {
    return pattern.endsWith("*") ? name.startsWith(pattern.substring(0, pattern.length() - 1)) : name.equals(pattern);
  }

  /** Converts the form with slashes, in which dots are literal characters, to the form with dots. */
  private static String dotted(String name) {
    int slash = name.indexOf('/');
    int dot = name.indexOf('.');
    return slash < 0 || (dot >= 0 && dot < slash) ? name : name.replace('.', '\0').replace('/', '.').replace('\0', '/');
  }

  /** Returns the kernel namespace of a sysctl, as messages name it; empty if it has none. */
  private static String namespace(String name) {
    if (name.startsWith("net.")) {
      return "net";
    }
    return name.matches("kernel\\.(sem|shm.*|msg.*)|fs\\.mqueue\\..*") ? "ipc" : "";
  }
}

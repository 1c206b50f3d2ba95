package dev.keelson.orchestrator.admission.podsecurity;

import dev.keelson.orchestrator.types.core.v1.ProcMountType;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Checks for containers with special privileges. */
final class ContainerChecks {
  /** The capabilities that container runtimes grant by default. */
  private static final Set<String> DEFAULT_CAPABILITIES = Set.of("AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER",
      "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT");

  private ContainerChecks() {}

  static Optional<Finding> privileged(PodView pod) {
    var bad = pod.containersWhere(each -> each.privileged().orElse(false));
    return bad.isEmpty()
        ? Finding.NONE
        : Finding.of("privileged", Wording.containers(bad) + " must not set securityContext.privileged=true");
  }

  static Optional<Finding> procMount(PodView pod) {
    var types = new TreeSet<String>();
    var bad = new ArrayList<String>();
    for (var container : pod.containers()) {
      var security = container.securityContext();
      if (security.hasProcMount() && security.procMount() != ProcMountType.DEFAULT) {
        types.add(security.procMountText());
        bad.add(container.name());
      }
    }
    return bad.isEmpty() ? Finding.NONE : Finding.of("procMount",
        Wording.containers(bad) + " must not set securityContext.procMount to " + Wording.quoted(types));
  }

  static Optional<Finding> escalation(PodView pod) {
    var bad = pod.containersWhere(each -> each.allowPrivilegeEscalation().orElse(true));
    return bad.isEmpty() ? Finding.NONE : Finding.of("allowPrivilegeEscalation != false",
        Wording.containers(bad) + " must set securityContext.allowPrivilegeEscalation=false");
  }

  static Optional<Finding> nonDefaultCapabilities(PodView pod) {
    var added = forbiddenAdditions(pod, name -> !DEFAULT_CAPABILITIES.contains(name));
    return added.isEmpty() ? Finding.NONE : Finding.of("non-default capabilities", added);
  }

  static Optional<Finding> capabilities(PodView pod) {
    var details = new ArrayList<String>();
    var notDropping = pod.containersWhere(each -> !each.capabilities().drop().contains("ALL"));
    if (!notDropping.isEmpty()) {
      details.add(Wording.containers(notDropping) + " must set securityContext.capabilities.drop=[\"ALL\"]");
    }
    var added = forbiddenAdditions(pod, name -> !name.equals("NET_BIND_SERVICE"));
    if (!added.isEmpty()) {
      details.add(added);
    }
    return details.isEmpty()
        ? Finding.NONE
        : Finding.of("unrestricted capabilities", String.join("; ", details));
  }

  /** Returns the message about containers that add forbidden capabilities; empty if there are none. */
  private static String forbiddenAdditions(PodView pod, Predicate<String> forbidden) {
    var bad = new ArrayList<String>();
    var names = new TreeSet<String>();
    for (var container : pod.containers()) {
      var own = new TreeSet<>(container.securityContext().capabilities().add());
      own.removeIf(forbidden.negate());
      if (!own.isEmpty()) {
        bad.add(container.name());
        names.addAll(own);
      }
    }
    return bad.isEmpty() ? "" : Wording.containers(bad) + " must not include " + Wording.quoted(names)
        + " in securityContext.capabilities.add";
  }
}

package dev.keelson.orchestrator.admission.podsecurity;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Checks for access to the pod's node. */
final class HostChecks {
  private HostChecks() {}

  static Optional<Finding> namespaces(PodView pod) {
    var shared = new ArrayList<String>();
    if (pod.spec().hostNetwork()) {
      shared.add("hostNetwork=true");
    }
    if (pod.spec().hostPID()) {
      shared.add("hostPID=true");
    }
    if (pod.spec().hostIPC()) {
      shared.add("hostIPC=true");
    }
    return shared.isEmpty() ? Finding.NONE : Finding.of("host namespaces", String.join(", ", shared));
  }

  static Optional<Finding> paths(PodView pod) {
    var volumes = pod.spec().volumes().stream().filter(Volume::hasHostPath).map(Volume::name).toList();
    return volumes.isEmpty()
        ? Finding.NONE
        : Finding.of("hostPath volumes", Wording.pluralize("volume", volumes) + " " + Wording.quoted(volumes));
  }

  static Optional<Finding> ports(PodView pod) {
    var users = new ArrayList<String>();
    var ports = new TreeSet<String>();
    for (var container : pod.containers()) {
      var own = new TreeSet<String>();
      for (var port : container.ports()) {
        if (port.hostPort() != 0) {
          own.add(Integer.toString(port.hostPort()));
        }
      }
      if (!own.isEmpty()) {
        users.add(container.name());
        ports.addAll(own);
      }
    }
    return users.isEmpty() ? Finding.NONE : Finding.of("hostPort", Wording.containers(users) + " "
        + Wording.use(users) + " " + Wording.pluralize("hostPort", ports) + " " + String.join(", ", ports));
  }

  static Optional<Finding> probes(PodView pod) {
    var users = new TreeSet<String>();
    var hosts = new TreeSet<String>();
    for (var container : pod.containers()) {
      for (var host : hosts(container)) {
        users.add(container.name());
        hosts.add(host);
      }
    }
    return users.isEmpty() ? Finding.NONE : Finding.of("probe or lifecycle host", Wording.containers(users) + " "
        + Wording.use(List.copyOf(users)) + " " + Wording.pluralize("probe or lifecycle host", hosts) + " "
        + Wording.quoted(hosts));
  }

  static Optional<Finding> windowsProcesses(PodView pod) {
    var offenders = pod.offenders(each -> each.windowsOptions().hostProcess().orElse(false));
    return offenders.isEmpty()
        ? Finding.NONE
        : Finding.of("hostProcess", offenders + " must not set securityContext.windowsOptions.hostProcess=true");
  }

  private static List<String> hosts(Container container) {
    var hosts = new ArrayList<String>();
    for (var probe : List.of(container.livenessProbe(), container.readinessProbe(), container.startupProbe())) {
      hosts.addAll(List.of(probe.httpGet().host(), probe.tcpSocket().host()));
    }
    for (var hook : List.of(container.lifecycle().postStart(), container.lifecycle().preStop())) {
      hosts.addAll(List.of(hook.httpGet().host(), hook.tcpSocket().host()));
    }
    hosts.removeIf(String::isEmpty);
    return hosts;
  }
}

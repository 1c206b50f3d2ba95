package dev.keelson.orchestrator.warning;

import dev.keelson.orchestrator.rules.fields.core.v1.ContainerField;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerPortField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Warnings about container ports that collide. */
final class PortWarnings {
  private PortWarnings() {}

  static void check(List<ContainerField> containers, WarningSink found) {
    var ports = containers.stream().flatMap(container -> container.ports().stream())
        .limit(WarningSink.COMPARED_MAX).toList();
    var byNumber = new HashMap<String, List<ContainerPortField>>();
    for (var port : ports) {
      if (!port.hostIP().blank() && port.hostPort().number() == 0) {
        found.add(port, "hostIP set without hostPort: {Name:%s HostPort:0 ContainerPort:%s Protocol:%s HostIP:%s}"
            .formatted(port.name().text(), port.containerPort().text(), port.protocol().text(),
                port.hostIP().text()));
      }
      var earlier = byNumber.computeIfAbsent(
          port.containerPort().text() + "/" + port.protocol().text(), _ -> new ArrayList<>());
      earlier.forEach(other ->
          collision(port, other).ifPresent(kind -> found.add(port, kind + " port definition with " + other.path())));
      earlier.add(port);
    }
    var byName = new HashMap<String, ContainerPortField>();
    for (var port : ports) {
      var name = port.name().text();
      var first = name.isEmpty() ? null : byName.putIfAbsent(name, port);
      if (first != null) {
        found.add(port, "duplicate port name \"" + name + "\" with " + first.path()
            + ", services and probes that select ports by name will use " + first.path());
      }
    }
  }

  /** Classifies the collision of two ports that have the same number and protocol. */
  private static Optional<String> collision(ContainerPortField one, ContainerPortField other) {
    boolean samePort = one.hostPort().number() == other.hostPort().number();
    if (samePort && one.hostIP().is(other.hostIP().text())) {
      return Optional.of("duplicate");
    }
    if (one.hostPort().number() == 0 || other.hostPort().number() == 0) {
      return Optional.of("overlapping");
    }
    return samePort && one.hostIP().blank() != other.hostIP().blank()
        ? Optional.of("dangerously ambiguous") : Optional.empty();
  }
}

package dev.keelson.orchestrator.warning;

import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Warnings about container ports that collide. */
final class PortWarnings {
  private PortWarnings() {}

  static void find(List<FieldValue> containers, Findings found) {
    var ports = containers.stream().flatMap(container -> container.at("ports").items().stream())
        .limit(Findings.COMPARED_MAX).toList();
    var byNumber = new HashMap<String, List<FieldValue>>();
    for (var port : ports) {
      if (!port.at("hostIP").blank() && port.at("hostPort").number() == 0) {
        found.add(port, "hostIP set without hostPort: {Name:%s HostPort:0 ContainerPort:%s Protocol:%s HostIP:%s}"
            .formatted(port.at("name").text(), port.at("containerPort").text(), port.at("protocol").text(),
                port.at("hostIP").text()));
      }
      var earlier = byNumber.computeIfAbsent(
          port.at("containerPort").text() + "/" + port.at("protocol").text(), _ -> new ArrayList<>());
      earlier.forEach(other ->
          collision(port, other).ifPresent(kind -> found.add(port, kind + " port definition with " + other.path())));
      earlier.add(port);
    }
    var byName = new HashMap<String, FieldValue>();
    for (var port : ports) {
      var name = port.at("name").text();
      var first = name.isEmpty() ? null : byName.putIfAbsent(name, port);
      if (first != null) {
        found.add(port, "duplicate port name \"" + name + "\" with " + first.path()
            + ", services and probes that select ports by name will use " + first.path());
      }
    }
  }

  /** Of two ports with the same number and protocol in the pod. */
  private static Optional<String> collision(FieldValue one, FieldValue other) {
    boolean samePort = one.at("hostPort").number() == other.at("hostPort").number();
    if (samePort && one.at("hostIP").is(other.at("hostIP").text())) {
      return Optional.of("duplicate");
    }
    if (one.at("hostPort").number() == 0 || other.at("hostPort").number() == 0) {
      return Optional.of("overlapping");
    }
    return samePort && one.at("hostIP").blank() != other.at("hostIP").blank()
        ? Optional.of("dangerously ambiguous") : Optional.empty();
  }
}

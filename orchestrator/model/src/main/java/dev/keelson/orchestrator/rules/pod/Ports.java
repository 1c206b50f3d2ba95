package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.rules.check.Addresses;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerField;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerPortField;
import dev.keelson.orchestrator.value.Identifiers;
import java.util.HashSet;
import java.util.Set;

/** Validates ports of containers, and references to ports by number or name. */
public final class Ports {
  public static final Set<String> PROTOCOLS = Set.of("TCP", "UDP", "SCTP");

  private Ports() {}

  static void check(ListField<ContainerPortField> ports) {
    var names = new HashSet<String>();
    for (var port : ports) {
      var name = port.name();
      if (!name.blank()) {
        var problems = Identifiers.portNameErrors(name.text());
        name.invalid(problems);
        if (problems.isEmpty() && !names.add(name.text())) {
          name.duplicate();
        }
      }
      if (port.containerPort().number() == 0) {
        port.containerPort().required("");
      } else {
        Values.portNumber(port.containerPort());
      }
      if (port.hostPort().number() != 0) {
        Values.portNumber(port.hostPort());
      }
      Values.oneOf(port.protocol(), PROTOCOLS);
      if (!port.hostIP().blank()) {
        Addresses.ip(port.hostIP());
      }
    }
  }

  /** @param taken the host ports of the pod's other containers, to which this adds */
  static void hostPorts(ContainerField container, Set<String> taken) {
    for (var port : container.ports()) {
      var host = port.hostPort();
      var key = port.protocol().text() + "/" + port.hostIP().text() + "/" + host.number();
      if (host.number() != 0 && !taken.add(key)) {
        host.duplicate(TextNode.valueOf(key));
      }
    }
  }

  public static void numberOrName(FieldValue port) {
    if (port.node().isTextual()) {
      port.invalid(Identifiers.portNameErrors(port.text()));
    } else {
      Values.portNumber(port);
    }
  }
}

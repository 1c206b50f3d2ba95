package dev.keelson.orchestrator.rules.network;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ServicePortField;
import dev.keelson.orchestrator.rules.pod.Ports;
import java.util.HashSet;

/** Validates the ports of a service, which need unique names if there are several. */
final class ServicePorts {
  private ServicePorts() {}

  static void check(ListField<ServicePortField> ports) {
    var names = new HashSet<String>();
    for (var port : ports) {
      var name = port.name();
      if (!name.blank()) {
        Values.label(name);
        if (!names.add(name.text())) {
          name.duplicate();
        }
      } else if (ports.size() > 1) {
        name.required("");
      }
      Values.portNumber(port.port());
      Values.oneOf(port.protocol(), Ports.PROTOCOLS);
      Ports.numberOrName(port.targetPort());
      if (port.appProtocol().present()) {
        Values.qualifiedName(port.appProtocol());
      }
    }
  }

  static void duplicates(ListField<ServicePortField> ports) {
    var nodePorts = new HashSet<String>();
    var numbers = new HashSet<String>();
    for (var port : ports) {
      var node = port.nodePort();
      if (node.number() != 0 && !nodePorts.add(port.protocol().text() + node.number())) {
        node.duplicate();
      }
    }
    for (var port : ports) {
      var protocol = port.protocol().text();
      if (!numbers.add(protocol + port.port().number())) {
        port.duplicate(JsonNodeFactory.instance.objectNode()
            .put("protocol", protocol).put("port", port.port().number()));
      }
    }
  }
}

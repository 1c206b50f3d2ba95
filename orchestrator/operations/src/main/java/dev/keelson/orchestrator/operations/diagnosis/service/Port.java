package dev.keelson.orchestrator.operations.diagnosis.service;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.pod.Containers;
import java.util.List;

/** A port of a Service, an EndpointSlice or a container. {@code name} may be empty. */
record Port(String name, String protocol, int number) {
  /** Of a Service or an EndpointSlice. */
  static Port of(JsonNode port) {
    return read(port, "port");
  }

  /** The ports that a pod's containers declare. */
  static List<Port> declared(JsonNode pod) {
    return Containers.all(pod.path("spec")).stream().flatMap(container -> container.path("ports").valueStream())
        .map(port -> read(port, "containerPort")).toList();
  }

  private static Port read(JsonNode port, String number) {
    return new Port(port.path("name").asText(""), port.path("protocol").asText("TCP"), port.path(number).asInt());
  }

  boolean isNamed(String wanted, String wantedProtocol) {
    return name.equals(wanted) && protocol.equals(wantedProtocol);
  }

  @Override
  public String toString() {
    return number + "/" + protocol + (name.isEmpty() ? "" : " (" + name + ")");
  }
}

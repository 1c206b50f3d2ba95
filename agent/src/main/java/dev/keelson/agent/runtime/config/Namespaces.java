package dev.keelson.agent.runtime.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.runtime.cri.proto.NamespaceMode;
import dev.keelson.agent.runtime.cri.proto.NamespaceOption;
import java.util.Optional;

/** Which of the node's namespaces a pod uses, and which its containers share. */
public final class Namespaces {
  private Namespaces() {}

  public static NamespaceOption of(JsonNode spec) {
    return NamespaceOption.newBuilder()
        .setNetwork(spec.path("hostNetwork").asBoolean(false) ? NamespaceMode.NODE : NamespaceMode.POD)
        .setIpc(spec.path("hostIPC").asBoolean(false) ? NamespaceMode.NODE : NamespaceMode.POD)
        .setPid(processes(spec))
        .build();
  }

  /** Of a container that is to see the processes of another one. */
  public static NamespaceOption of(JsonNode spec, Optional<String> target) {
    var namespaces = of(spec);
    return target.map(id -> namespaces.toBuilder().setPid(NamespaceMode.TARGET).setTargetId(id).build())
        .orElse(namespaces);
  }

  private static NamespaceMode processes(JsonNode spec) {
    if (spec.path("hostPID").asBoolean(false)) {
      return NamespaceMode.NODE;
    }
    return spec.path("shareProcessNamespace").asBoolean(false) ? NamespaceMode.POD : NamespaceMode.CONTAINER;
  }
}

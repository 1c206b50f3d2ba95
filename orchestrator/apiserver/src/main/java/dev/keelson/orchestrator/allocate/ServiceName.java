package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.networking.v1.IPAddress;

/** The Service that owns an allocation. */
record ServiceName(String namespace, String name) {
  static ServiceName of(Service service) {
    return new ServiceName(service.namespace(), service.name());
  }

  static ServiceName parent(IPAddress address) {
    var parent = address.spec().parentRef();
    return new ServiceName(parent.namespace(), parent.name());
  }
}

package dev.keelson.orchestrator.server;

import dev.keelson.console.ConsoleFiles;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.serving.http.client.Sockets;
import java.util.List;
import java.util.function.Supplier;

/** The URL of the console on each running server, from the endpoints of the Service {@code kubernetes}. */
record ConsoleUrls(Lookup lookup) implements Supplier<List<String>> {
  @Override
  public List<String> get() {
    try {
      return lookup.find(Endpoints.TYPE, "default", "kubernetes").stream()
          .flatMap(endpoints -> endpoints.subsets().stream())
          .flatMap(subset -> subset.addresses().stream().map(address ->
              Sockets.authority(address.ip(), subset.ports().isEmpty() ? 0 : subset.ports().getFirst().port())))
          .map(authority -> "https://" + authority + ConsoleFiles.ROOT).toList();
    } catch (Refusal outage) {
      return List.of(); // the console works without them
    }
  }
}

package dev.keelson.orchestrator.server;

import dev.keelson.console.ConsoleFiles;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.serving.http.client.Sockets;
import java.util.List;
import java.util.function.Supplier;

/** The URL of the console on each running server, from the endpoints of the Service {@code kubernetes}. */
record ConsoleUrls(Lookup lookup) implements Supplier<List<String>> {
  @Override
  public List<String> get() {
    try {
      return lookup.find("", "endpoints", "default", "kubernetes").stream()
          .flatMap(endpoints -> endpoints.path("subsets").valueStream())
          .flatMap(subset -> subset.path("addresses").valueStream()
              .map(address -> Sockets.authority(address.path("ip").asText(), subset.at("/ports/0/port").asInt())))
          .map(authority -> "https://" + authority + ConsoleFiles.ROOT).toList();
    } catch (Refusal outage) {
      return List.of(); // the console works without them
    }
  }
}

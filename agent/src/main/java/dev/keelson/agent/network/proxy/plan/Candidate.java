package dev.keelson.agent.network.proxy.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.Optional;

/** An endpoint of an endpoint slice, with everything that decides whether it is used. */
record Candidate(Endpoint endpoint, boolean ready, boolean ending, List<String> zones, List<String> nodes) {
  /** Empty if the endpoint has no address of this family. */
  static Optional<Candidate> of(JsonNode endpoint, int port, Family family, NodeLocation nodeLocation) {
    var conditions = endpoint.path("conditions");
    boolean ready = conditions.path("ready").asBoolean(true);
    boolean serving = conditions.path("serving").asBoolean(ready);
    var hints = endpoint.path("hints");
    boolean local = endpoint.path("nodeName").asText("").equals(nodeLocation.node());
    return IpSyntax.parse(endpoint.path("addresses").path(0).asText()).filter(address -> Family.of(address) == family)
        .map(address -> new Candidate(new Endpoint(IpSyntax.text(address), port, local),
            ready, serving && conditions.path("terminating").asBoolean(false),
            names(hints.path("forZones")), names(hints.path("forNodes"))));
  }

  private static List<String> names(JsonNode hints) {
    return hints.valueStream().map(hint -> hint.path("name").asText()).toList();
  }
}

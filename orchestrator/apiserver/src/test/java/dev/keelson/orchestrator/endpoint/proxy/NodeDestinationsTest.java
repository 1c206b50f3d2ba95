package dev.keelson.orchestrator.endpoint.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.relay.Backend;
import dev.keelson.orchestrator.status.Refusal;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeDestinationsTest {
  private final NodeDestinations nodes = new NodeDestinations(new FakeLookup().with("", "nodes",
      "{'metadata':{'name':'n'},'status':{'addresses':[{'type':'InternalIP','address':'10.0.0.1'}]}}"),
      List.of("InternalIP"));

  /** The role decides about addresses and the client certificate. */
  @ParameterizedTest
  @CsvSource({
      "n, PROXIED_AGENT, true, 10250",
      "n:10250, PROXIED_AGENT, true, 10250",
      "http:n:10250, PROXIED_AGENT, true, 10250",
      "https:n:, PROXIED_AGENT, true, 10250",
      "n:9100, POD, false, 9100",
      "https:n:9100, POD, true, 9100"})
  void only_the_agents_port_is_the_agent(String name, Backend.Role role, boolean secure, int port) {
    assertEquals(new Backend(role, secure, "10.0.0.1", port, false, role == Backend.Role.POD ? "" : "n"),
        nodes.proxied(ProxyName.parse(name), "/").backend());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "65536", "-1", "metrics"})
  void a_port_is_a_number(String port) {
    assertEquals("invalid port \"" + port + "\": give a number from 1 to 65535",
        assertThrows(Refusal.class, () -> nodes.proxied(ProxyName.parse("n:" + port), "/")).text());
  }
}

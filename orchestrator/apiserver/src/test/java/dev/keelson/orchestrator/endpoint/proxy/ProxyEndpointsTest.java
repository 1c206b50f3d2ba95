package dev.keelson.orchestrator.endpoint.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.admission.Trees;
import dev.keelson.orchestrator.relay.AddressPolicy;
import dev.keelson.orchestrator.relay.Dialer;
import dev.keelson.orchestrator.relay.NodeTunnels;
import dev.keelson.orchestrator.relay.Relay;
import dev.keelson.orchestrator.types.core.v1.EndpointSubset;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ProxyEndpointsTest {
  private static final String PLAIN = "{'ip':'10.89.0.11'}";
  private static final String FOREIGN = "{'ip':'10.0.0.2','targetRef':{'kind':'Pod','namespace':'other','name':'b'}}";
  private static final String GONE = "{'ip':'10.0.0.3','targetRef':{'kind':'Pod','namespace':'ns','name':'gone'}}";
  private static final String FALSE = "{'ip':'10.0.0.4','targetRef':{'kind':'Pod','namespace':'ns','name':'a'}}";
  private static final String TRUE = "{'ip':'10.0.0.1','targetRef':{'kind':'Pod','namespace':'ns','name':'a'}}";

  private final FakeLookup lookup = new FakeLookup()
      .with("", "pods", "{'metadata':{'namespace':'ns','name':'a'},'status':{'podIP':'10.0.0.1'}}")
      .with("", "pods", "{'metadata':{'namespace':'other','name':'b'},'status':{'podIP':'10.0.0.2'}}");
  private final ProxyEndpoints proxies =
      new ProxyEndpoints(lookup, new Relay(
          new Dialer(Optional::empty, List.of(), List::of, new AddressPolicy(List.of(), false),
              new NodeTunnels(_ -> false), InstantSource.system()), true));

  private Optional<String> first(String... addresses) {
    var all = Trees.json("{'addresses':[" + String.join(",", addresses) + "]}");
    return proxies.firstPodAddress(EndpointSubset.of(all).addresses(), "ns");
  }

  @Test
  void a_service_leads_to_pods_of_its_own_namespace_alone() {
    assertEquals(Optional.of("10.0.0.1"), first(PLAIN, FOREIGN, GONE, FALSE, TRUE));
    assertEquals(Optional.empty(), first(PLAIN, FOREIGN, GONE, FALSE));
  }
}

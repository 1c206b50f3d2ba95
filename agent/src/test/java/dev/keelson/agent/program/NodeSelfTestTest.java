package dev.keelson.agent.program;

import static dev.keelson.orchestrator.client.ResourceTypes.ENDPOINT_SLICES;
import static dev.keelson.orchestrator.client.ResourceTypes.SERVICES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.dns.ExternalDnsCheck;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSelfTestTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
      "{}                                             | []                         | FORWARDING POLICIES SERVICES DNS",
      "{}                                             | [{addresses: ['1.2.3.4']}] | FORWARDING POLICIES SERVICES",
      "{'keelson.dev/disable-network-policy': 'true'} | []                         | FORWARDING SERVICES DNS",
      "{'keelson.dev/disable-kube-proxy': 'true'}     | []                         | FORWARDING POLICIES DNS",
      "{'keelson.dev/disable-dns': 'true'}            | []                         | FORWARDING POLICIES SERVICES",
      "{'keelson.dev/pod-network': 'none'}            | []                         | \"\""})
  void what_other_programs_provide_is_not_tested(String annotations, String dnsPods, String checks) throws Exception {
    var api = new MemoryApi();
    api.put(SERVICES, SampleCluster.read(
        "{metadata: {namespace: 'kube-system', name: 'kube-dns'}, spec: {clusterIPs: ['10.96.0.10']}}"));
    api.put(ENDPOINT_SLICES, SampleCluster.read("{metadata: {namespace: 'kube-system', name: 'a',"
        + " labels: {'kubernetes.io/service-name': 'kube-dns'}}, endpoints: " + dnsPods + "}"));
    try (var services = ServiceCache.start(api, new Random(1))) {
      services.synced().get();
      var node = SampleCluster.read("{metadata: {name: 'm1', annotations: " + annotations + "}}");
      var replaced = new ExternalDnsCheck(services, InetAddress.ofLiteral("10.96.0.10"));
      assertEquals(checks, String.join(" ",
          NodeSelfTest.scope(Optional.of(Node.of(node)), replaced.getAsBoolean()).checks().stream().map(Enum::name)
          .toList()));
    }
  }
}

package dev.keelson.agent.network.policy;

import static dev.keelson.agent.linux.tool.Answerer.ask;
import static dev.keelson.agent.linux.tool.Answerer.askInVain;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.network.podnetwork.KernelSettings;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With real packets: a policy whose rules fail closes its pods, and all other policies go on. */
class RefusedPoliciesTest {
  private static final String PODS = "{ipBlock: {cidr: '10.244.0.0/016'}}";

  private final MemoryApi api = new MemoryApi();
  private final SampleReporter reports = new SampleReporter();

  private void allow(String namespace, String peers) {
    SamplePolicies.parse(List.of(
        "policy %s/allow {podSelector: {}, ingress: [{from: [%s]}]}".formatted(namespace, peers))).put(api);
  }

  /** The first is refused by the kernel, and the second cannot be computed. */
  @ParameterizedTest
  @ValueSource(strings = {"{ipBlock: {cidr: '192.0.2.0/24'}}", "{ipBlock: {cidr: '10.0.0.0/8', except: ['10.x']}}"})
  void a_refused_policy_allows_nothing_until_it_is_corrected(String peer) throws Exception {
    SamplePolicies.parse(List.of("namespace a {}", "namespace b {}", "pod a/web 10.244.1.2 {}",
        "pod b/web 10.244.1.3 {}", "pod c/client 10.244.1.4 {}")).put(api);
    allow("a", PODS + ", " + peer);
    // More exceptions than a rule of the kernel has room for, one by one.
    allow("b", "{ipBlock: {cidr: '10.0.0.0/8', except: [%s]}}".formatted(
        IntStream.range(0, 200).mapToObj(i -> "'10." + i + ".0.0/17'").collect(Collectors.joining(", "))));
    api.put(NODES, SampleCluster.read("{metadata: {name: 'm1'}, spec: {podCIDRs: ['10.244.1.0/24']}}"));
    try (var network = new TestNetwork().build(1, 3);
        var nodes = TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1));
        var policies = NetworkPolicies.start(new PolicySettings("m1", network.machine(1).toolsThatRefuse("192.0.2.0")),
            api, nodes, () -> Instant.EPOCH, new Random(1), reports.reporter());
        var _ = Answerer.start(network.pod(1, 2), "a", 8080);
        var _ = Answerer.start(network.pod(1, 3), "b", 8080)) {
      KernelSettings.write(network.machine(1).tools());
      policies.ready().get();
      assertTrue(reports.nextEvent().startsWith("Warning FailedToWriteRules NetworkPolicy a/allow: "));
      assertEquals(List.of(), reports.events());
      var client = network.pod(1, 4);
      assertEquals("silence", askInVain(client, "10.244.1.2", 8080));
      assertEquals("b to 10.244.1.4", ask(client, "10.244.1.3", 8080));
      allow("a", PODS);
      assertEquals("a to 10.244.1.4", ask(client, "10.244.1.2", 8080), "the connection is retried until it passes");
    }
  }
}

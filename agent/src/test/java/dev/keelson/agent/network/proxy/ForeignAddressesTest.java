package dev.keelson.agent.network.proxy;

import static dev.keelson.orchestrator.client.ResourceTypes.SERVICES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.proxy.plan.ClusterAddresses;
import dev.keelson.agent.network.proxy.plan.NodeAddresses;
import dev.keelson.agent.network.proxy.plan.PortAddresses;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service gets no external address at which it would capture the traffic of somebody else. */
class ForeignAddressesTest {
  private static final ObjectKey TENANT = new ObjectKey("a", "tenant");

  private final MemoryApi api = new MemoryApi();
  private final SampleReporter reports = new SampleReporter();

  private void service(ObjectKey key, int year, String spec, String status) {
    api.put(SERVICES, SampleCluster.read("""
        {metadata: {namespace: '%s', name: '%s', creationTimestamp: '%d-01-01T00:00:00Z'}, spec: %s, status: %s}"""
        .formatted(key.namespace(), key.name(), year, spec, status)));
  }

  private ServicePlans plans(ServiceCache services) {
    var addresses = new ClusterAddresses(Optional.of(InetAddress.ofLiteral("169.1.1.1")));
    addresses.put(NodeAddresses.of(Node.TYPE.views(List.of(SampleCluster.read("""
        {metadata: {name: 'm2'}, spec: {podCIDRs: ['10.244.2.0/24']},
         status: {addresses: [{type: 'InternalIP', address: '10.99.0.2'}],
                  daemonEndpoints: {kubeletEndpoint: {Port: 11250}}}}"""))), "m1"));
    services.synced().join();
    var plans = new ServicePlans(services, addresses, reports.reporter());
    services.listen(plans::markChanged);
    return plans;
  }

  private static PortAddresses addresses(ServicePlans plans, ObjectKey key) {
    return Objects.requireNonNull(plans.recompute(SampleCluster.PLACE).services().get(key)).getFirst().addresses();
  }

  @BeforeEach
  void others() {
    service(new ObjectKey("z", "balanced"), 2003, "{clusterIP: '10.96.1.2', ports: [{port: 80, nodePort: 30080}]}",
        "{loadBalancer: {ingress: [{ip: '10.99.0.200'}]}}");
    service(new ObjectKey("z", "older"), 2001,
        "{clusterIP: '10.96.1.3', externalIPs: ['10.99.0.50'], ports: [{port: 80}]}", "{}");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "10.99.0.200        | 80    | the load balancer IP of another Service",
      "::ffff:10.99.0.200 | 81    | the load balancer IP of another Service",
      "10.99.0.50         | 80    | used by an older Service",
      "10.99.0.50         | 81    |",
      "10.99.0.2          | 10250 | the address of a node, which needs this port",
      "10.99.0.2          | 11250 | the address of a node, which needs this port",
      "10.99.0.2          | 2379  | the address of a node, which needs this port",
      "10.99.0.2          | 2380  | the address of a node, which needs this port",
      "10.99.0.2          | 6443  | the address of a node, which needs this port",
      "10.99.0.2          | 30080 | the address of a node, and another Service has this node port",
      "10.99.0.2          | 80    |",
      "10.99.0.51         | 2379  |",
      "10.244.2.7         | 80    | in the pod CIDR of a node",
      "10.96.1.2          | 81    | a cluster IP",
      "169.1.1.1          | 53    | a cluster IP"})
  void an_external_address_is_ignored_with_an_event(String address, int port, @Nullable String owner) {
    service(TENANT, 2002,
        "{clusterIP: '10.96.1.1', externalIPs: ['%s'], ports: [{port: %d}]}".formatted(address, port), "{}");
    try (var services = ServiceCache.start(api, new Random(1))) {
      var plans = plans(services);
      assertEquals(owner == null ? List.of(address) : List.of(), addresses(plans, TENANT).external());
      assertEquals(List.of("10.99.0.200"), addresses(plans, new ObjectKey("z", "balanced")).balancer());
      assertEquals(List.of("10.99.0.50"), addresses(plans, new ObjectKey("z", "older")).external());
      assertEquals(owner == null ? List.of() : List.of(
          "Warning AddressIgnored Service a/tenant: External IP %s is ignored for port %d/TCP: it is %s"
              .formatted(address.replace("::ffff:", ""), port, owner)), reports.events());
    }
  }

  @Test
  void an_address_is_withdrawn_when_a_balancer_gets_it_and_returns_when_that_goes() {
    service(TENANT, 2002, "{clusterIP: '10.96.1.1', externalIPs: ['10.99.0.201'], ports: [{port: 80}]}", "{}");
    try (var services = ServiceCache.start(api, new Random(1))) {
      var plans = plans(services);
      assertEquals(List.of("10.99.0.201"), addresses(plans, TENANT).external());
      var late = new ObjectKey("z", "late");
      service(late, 2004, "{clusterIP: '10.96.1.4', ports: [{port: 80}]}",
          "{loadBalancer: {ingress: [{ip: '10.99.0.201'}]}}");
      while (!addresses(plans, TENANT).external().isEmpty()) {
        Thread.onSpinWait();
      }
      assertEquals(List.of("10.99.0.201"), addresses(plans, late).balancer());
      api.remove(SERVICES, late);
      while (addresses(plans, TENANT).external().isEmpty()) {
        Thread.onSpinWait();
      }
    }
  }

  @Test
  void a_service_that_needs_too_many_rules_is_left_out() {
    service(TENANT, 2002, "{clusterIP: '10.96.1.1', externalIPs: [%s], ports: [%s]}".formatted(
        IntStream.range(0, 1_000).mapToObj(i -> "'10.50." + i / 250 + "." + i % 250 + "'")
            .collect(Collectors.joining(",")),
        IntStream.range(1, 1_000).mapToObj(i -> "{name: 'p" + i + "', port: " + i + "}")
            .collect(Collectors.joining(","))), "{}");
    try (var services = ServiceCache.start(api, new Random(1))) {
      assertEquals(List.of("balanced", "older"),
          plans(services).recompute(SampleCluster.PLACE).services().keySet().stream().map(ObjectKey::name).toList());
      assertEquals(List.of("Warning FailedToWriteRules Service a/tenant: The Service is unreachable through this node:"
          + " it needs more than 200000 rules; reduce its ports, external IPs, source ranges or endpoints"),
          reports.events());
    }
  }
}

package dev.keelson.agent.network.proxy;

import static dev.keelson.orchestrator.client.ResourceTypes.ENDPOINT_SLICES;
import static dev.keelson.orchestrator.client.ResourceTypes.NETWORK_POLICIES;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.PODS;
import static dev.keelson.orchestrator.client.ResourceTypes.SERVICES;

import dev.keelson.agent.sample.MemoryApi;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates random objects that the API accepts but few people write. Their names sort before the bystander's. */
final class OddObjects {
  private static final List<String> NAMESPACES = List.of("a", "0", "a".repeat(63));
  private static final List<String> NETWORKS = List.of("10.0.0.0/08", "10.1.2.3/8", "10.1.0.0/016", "0.0.0.0/000",
      "255.255.255.255/32", "10.244.2.0/25", "10.244.0.0/16", "10.99.0.0/24", "10.244.1.2/032", "224.0.0.0/3",
      "::ffff:10.1.2.3/24", "::/0", "FD00:0:0::1/064", "fd00::/8", "::1.2.3.4/127", "10.77.0.1/32");
  /** With the addresses of the bystander, its pod, its node and DNS. */
  private static final List<String> ADDRESSES = List.of("10.99.0.200", "::ffff:10.99.0.200", "10.96.1.1", "10.99.0.2",
      "10.99.0.1", "10.244.2.2", "10.96.0.10", "192.0.2.1", "::FFFF:c000:201", "255.255.255.255", "FD00:0:0::A",
      "fd00::a", "::1.2.3.4", "1::");
  private static final List<String> PROTOCOLS = List.of("TCP", "TCP", "UDP", "SCTP");
  private static final List<Integer> PORTS = List.of(1, 53, 80, 8080, 10_250, 30_080, 65_535);

  private final Random random;
  private final MemoryApi api;
  private int count;

  OddObjects(long seed, MemoryApi api) {
    this.random = new Random(seed);
    this.api = api;
  }

  /** Adds some of each kind. */
  void add() {
    for (int i = 0; i < 8; i++) {
      count++;
      service();
      policy();
      node();
    }
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private String some(int countMax, Supplier<String> item) {
    return Stream.generate(item).limit(random.nextInt(countMax + 1)).collect(Collectors.joining(", ", "[", "]"));
  }

  private String quoted(List<String> values) {
    return "'" + any(values) + "'";
  }

  private static String metadata(String namespace, String name, String more) {
    return "metadata: {namespace: '%s', name: '%s', creationTimestamp: '2002-01-01T00:00:00Z'%s}"
        .formatted(namespace, name, more);
  }

  private void service() {
    var namespace = any(NAMESPACES);
    var name = "s".repeat(any(List.of(1, 60))) + count;
    var portName = any(List.of("", "p".repeat(63)));
    var port = "name: '%s', protocol: '%s'".formatted(portName, any(PROTOCOLS));
    var clusterIps = any(List.of("'10.96.2.#'", "'FD00:96:0::#'", "'10.96.2.#', 'fd00:96::#'"))
        .replace("#", "" + count);
    api.put(SERVICES, SampleCluster.read("""
        {%s, spec: {type: 'LoadBalancer', clusterIP: %s, clusterIPs: [%s], externalIPs: %s,
          loadBalancerSourceRanges: %s, ports: [{%s, port: %d, nodePort: %d}], sessionAffinity: %s,
          sessionAffinityConfig: {clientIP: {timeoutSeconds: %d}}, externalTrafficPolicy: %s,
          internalTrafficPolicy: %s},
         status: {loadBalancer: {ingress: %s}}}""".formatted(metadata(namespace, name, ""),
        clusterIps.split(",", 2)[0], clusterIps, some(4, () -> quoted(ADDRESSES)),
        some(4, () -> "'" + any(List.of("", " ")) + any(NETWORKS) + any(List.of("", " ")) + "'"), port, any(PORTS),
        31_000 + count, quoted(List.of("None", "ClientIP")), any(List.of(1, 86_400)),
        quoted(List.of("Local", "Cluster")), quoted(List.of("Local", "Cluster")),
        some(3, () -> any(List.of("{hostname: 'lb.test'}", "{ip: " + quoted(ADDRESSES) + "}"))))));
    for (int i = random.nextInt(5); i > 0; i--) {
      var type = any(List.of("IPv4", "IPv4", "IPv6", "FQDN"));
      var addresses = type.equals("FQDN") ? List.of("db.example.test") : ADDRESSES;
      api.put(ENDPOINT_SLICES, SampleCluster.read("{%s, addressType: '%s', ports: [{%s, port: %s}], endpoints: %s}"
          .formatted(metadata(namespace, name + "-" + i, ", labels: {'kubernetes.io/service-name': '" + name + "'}"),
              type, port, any(List.of("80", "80", "65535", "65536", "-1", "null")),
              some(40, () -> "{addresses: [%s], nodeName: %s, conditions: {ready: %b, terminating: %b}}".formatted(
                  quoted(addresses), quoted(List.of("m1", "m2")), random.nextInt(4) > 0, random.nextBoolean())))));
    }
  }

  /** With a pod on the first node, because only then does that node write the policy's rules. */
  private void policy() {
    var namespace = any(NAMESPACES);
    api.put(PODS, SampleCluster.read("""
        {%s, spec: {nodeName: 'm1', containers: [{ports: [{name: 'web', containerPort: 80}]}]},
         status: {podIPs: [{ip: '%s10.244.1.%d'}, {ip: 'FD00:0:1:0::%d'}]}}"""
        .formatted(metadata(namespace, "p" + count, ""), any(List.of("", "::ffff:")), 100 + count, count)));
    Supplier<String> peers = () -> some(3, () -> any(List.of("{podSelector: {}}", "{namespaceSelector: {}}",
        "{ipBlock: {cidr: " + quoted(NETWORKS) + "}}",
        "{ipBlock: {cidr: '10.0.0.1/07', except: "
            + some(200, () -> "'10." + random.nextInt(256) + ".0.1/0" + (8 + random.nextInt(24)) + "'") + "}}")));
    Supplier<String> ports = () -> some(4, () -> "{protocol: '%s'%s}".formatted(any(PROTOCOLS),
        any(List.of("", ", port: 'web'", ", port: " + any(PORTS), ", port: " + any(PORTS) + ", endPort: 65535"))));
    api.put(NETWORK_POLICIES, SampleCluster.read("{%s, spec: {podSelector: {}, ingress: %s, egress: %s}}".formatted(
        metadata(namespace, any(List.of("0.", "a-b.".repeat(62))) + count, ""),
        some(3, () -> "{from: " + peers.get() + ", ports: " + ports.get() + "}"),
        some(3, () -> "{to: " + peers.get() + ", ports: " + ports.get() + "}"))));
  }

  private void node() {
    api.put(NODES, SampleCluster.read("{%s, spec: {podCIDRs: %s}, status: {addresses: %s}}".formatted(
        metadata("", "a" + count, ""),
        some(2, () -> quoted(random.nextInt(3) == 0 ? List.of("10.244.%d.7/024".formatted(10 + count)) : NETWORKS)),
        some(2, () -> "{type: 'InternalIP', address: %s}".formatted(
            quoted(random.nextBoolean() ? ADDRESSES : List.of("0.0.0.0", "224.0.0.1", "node.test", "10.99.0.255")))))));
  }
}

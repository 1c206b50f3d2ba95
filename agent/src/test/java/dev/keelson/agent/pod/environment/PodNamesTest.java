package dev.keelson.agent.pod.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a pod is called, and how it resolves names. */
final class PodNamesTest {
  private static final List<String> NODE_ADDRESSES = List.of("192.168.0.7", "fd00::7");
  private static final String NODE = """
      # of the node
      nameserver 192.168.0.53
      nameserver 192.168.0.54
      search example.org
      options timeout:1
      """;

  private static Pod pod(String spec) {
    var pod = FakeApi.json("{'metadata': {'name': 'web-0', 'namespace': 'ns'}}");
    pod.set("spec", FakeApi.json(spec));
    return Pod.of(pod);
  }

  private static DnsConfig dns(String spec) {
    return dns(spec, NODE);
  }

  private static DnsConfig dns(String spec, String node) {
    return PodDns.of(pod(spec), "10.0.0.10", "cluster.local", Optional.of(DnsConfig.parse(node)), NODE_ADDRESSES);
  }

  @Test
  void a_pod_asks_the_cluster_first() {
    var expected = new DnsConfig(List.of("10.0.0.10"),
        List.of("ns.svc.cluster.local", "svc.cluster.local", "cluster.local", "example.org"), List.of("ndots:5"));
    assertEquals(expected, dns("{}"));
    assertEquals(expected, dns("{'dnsPolicy': 'ClusterFirstWithHostNet', 'hostNetwork': true}"));
  }

  @Test
  void a_pod_resolves_as_its_node_when_it_says_so_or_has_the_nodes_network() {
    var expected =
        new DnsConfig(List.of("192.168.0.53", "192.168.0.54"), List.of("example.org"), List.of("timeout:1"));
    assertEquals(expected, dns("{'dnsPolicy': 'Default'}"));
    assertEquals(expected, dns("{'dnsPolicy': 'ClusterFirst', 'hostNetwork': true}"));
    assertEquals(expected, PodDns.of(pod("{}"), "", "cluster.local", Optional.of(DnsConfig.parse(NODE)), List.of()));
  }

  @Test
  void the_root_domain_and_final_dots_are_not_searched() {
    assertEquals(List.of("ns.svc.cluster.local", "svc.cluster.local", "cluster.local"),
        dns("{}", "search .\n").searches());
    assertEquals(List.of("a.example", "b"), dns("{'dnsPolicy': 'Default'}", "search a.example. . b # c\n").searches());
  }

  @Test
  void cluster_dns_stands_in_for_name_servers_that_only_the_node_reaches() {
    var local = "nameserver 127.0.0.1 # dnsmasq\nnameserver ::1\nnameserver fe80::1%wlan0\n";
    assertEquals(List.of("10.0.0.10"), dns("{'dnsPolicy': 'Default'}", local).servers());
    assertEquals(List.of("10.1.1.1"), dns("{'dnsPolicy': 'Default'}", local + "nameserver 10.1.1.1\n").servers());
    assertEquals(List.of("127.0.0.1", "::1", "fe80::1%wlan0"), dns("{'hostNetwork': true}", local).servers());
  }

  @Test
  void without_a_resolv_conf_pods_inherit_nothing() {
    assertEquals(new DnsConfig(List.of("127.0.0.1", "::1"), List.of("."), List.of()),
        PodDns.of(pod("{'dnsPolicy': 'Default'}"), "10.0.0.10", "cluster.local", Optional.empty(), NODE_ADDRESSES));
    assertEquals(dns("{}", ""), PodDns.of(pod("{}"), "10.0.0.10", "cluster.local", Optional.empty(), NODE_ADDRESSES));
  }

  @Test
  void a_pods_own_words_are_added() {
    assertEquals(new DnsConfig(List.of("1.1.1.1"), List.of("a.b"), List.of("ndots:2", "edns0")), dns("""
        {'dnsPolicy': 'None', 'dnsConfig': {'nameservers': ['1.1.1.1'], 'searches': ['a.b'],
          'options': [{'name': 'ndots', 'value': '2'}, {'name': 'edns0'}]}}"""));
    var extended = dns("{'dnsConfig': {'nameservers': ['1.1.1.1', '2.2.2.2', '3.3.3.3'],"
        + " 'options': [{'name': 'ndots', 'value': '1'}]}}");
    assertEquals(List.of("10.0.0.10", "1.1.1.1", "2.2.2.2"), extended.servers());
    assertEquals(List.of("ndots:1"), extended.options());
  }

  @Test
  void a_pod_is_called_as_it_says_or_by_its_name() {
    assertEquals("web-0", HostName.of(pod("{}")));
    assertEquals("me", HostName.of(pod("{'hostname': 'me'}")));
    assertEquals("", HostName.of(pod("{'hostNetwork': true}")));
    assertEquals("web-0.set.ns.svc.cluster.local",
        HostName.of(pod("{'subdomain': 'set', 'setHostnameAsFQDN': true}"), "cluster.local"));
    var lengthy = pod("{}");
    lengthy.tree().withObjectProperty("metadata").put("name", "a".repeat(62) + "-b");
    assertEquals("a".repeat(62), HostName.of(lengthy));
  }

  @Test
  void the_hosts_file_knows_the_pod_and_its_aliases() {
    var text = HostsFile.text(pod("{'subdomain': 'set', 'hostAliases': [{'ip': '1.2.3.4', 'hostnames': ['a', 'b']}]}"),
        List.of("10.1.0.2", "fd01::2"), "cluster.local", "");
    assertTrue(text.startsWith("# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n"), text);
    for (var address : List.of("10.1.0.2", "fd01::2")) {
      assertTrue(text.contains("\n" + address + "\tweb-0.set.ns.svc.cluster.local\tweb-0\n"), text);
    }
    assertTrue(text.endsWith("\n# Entries added by HostAliases.\n1.2.3.4\ta\tb\n"), text);
  }

  @Test
  void on_the_nodes_network_the_nodes_file_is_seen() {
    assertEquals("# Kubernetes-managed hosts file (host network).\n127.0.0.1 localhost\n",
        HostsFile.text(pod("{'hostNetwork': true}"), List.of("192.168.0.1"), "cluster.local", "127.0.0.1 localhost\n"));
  }
}

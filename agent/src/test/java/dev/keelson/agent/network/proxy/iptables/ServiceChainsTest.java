package dev.keelson.agent.network.proxy.iptables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.sample.RuleTable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServiceChainsTest {
  private static final NodeLocation PLACE = new NodeLocation("m0", "", List.of("10.244.0.0/16"));

  private static Chains chains(SampleCluster cluster) {
    return ServiceChains.of(cluster.plans(PLACE), PLACE, Family.IPV4, Layout.USUAL);
  }

  @Test
  void the_listing_is_that_of_kube_proxy_line_by_line() {
    for (var recorded : RuleTable.read("proxy/iptables/kube-proxy-1.20.txt").cases()) {
      assertEquals(recorded.rules().strip(), chains(SampleCluster.parse(recorded.lines())).toString().strip());
    }
  }

  /** The digests, comments and shares are those that widely used tutorials show. */
  @Test
  void classic_chains_are_those_of_tutorials() {
    for (var printed : RuleTable.read("proxy/iptables/classic.txt").cases()) {
      var chains = ServiceChains.of(
          SampleCluster.parse(printed.lines()).plans(PLACE), PLACE, Family.IPV4, Layout.CLASSIC).nat();
      assertEquals(printed.rules().strip(), Stream.of("SERVICES", "NODEPORTS", "SVC-", "SEP-")
          .flatMap(kind -> chains.entrySet().stream().filter(chain -> chain.getKey().startsWith("KUBE-" + kind)))
          .flatMap(chain -> chain.getValue().stream().map(rule -> "-A " + chain.getKey() + " " + rule))
          .collect(Collectors.joining("\n")));
    }
  }

  @Test
  void clients_of_external_addresses_keep_their_own_where_the_service_wants_it() {
    var spec = """
        {clusterIP: '10.96.1.1', externalIPs: ['1.2.3.4'], externalTrafficPolicy: 'Local', ports: [{port: 80}]}""";
    var nat = chains(new SampleCluster().service("web", spec).endpoints(80, "10.244.0.40", "10.244.1.40")).nat();
    var targets = nat.getOrDefault("KUBE-SERVICES", List.of()).stream().filter(rule -> rule.contains("external IP"))
        .map(rule -> rule.substring(rule.lastIndexOf(' ') + 1)).distinct().toList();
    assertEquals(nat.keySet().stream().filter(chain -> chain.startsWith("KUBE-XLB-")).toList(), targets);
    assertEquals(1, targets.size());
  }

  @Test
  void a_change_of_one_service_writes_its_chains_only() {
    var spec = "{clusterIP: '10.96.1.1', ports: [{port: 80}]}";
    var before = new SampleCluster().service("web", spec).endpoints(80, "10.244.0.40")
        .service("other", "{clusterIP: '10.96.1.2', ports: [{port: 80}]}").endpoints(80, "10.244.0.50");
    var after = new SampleCluster().service("web", spec).endpoints(80, "10.244.0.41")
        .service("other", "{clusterIP: '10.96.1.2', ports: [{port: 80}]}").endpoints(80, "10.244.0.50");
    assertEquals("""
        *nat
        :KUBE-SEP-ARH6LBFXTYHNGPZC - [0:0]
        :KUBE-SEP-FVA267UKPZAO4TGW - [0:0]
        :KUBE-SVC-LOLE4ISW44XBNF3G - [0:0]
        -A KUBE-SEP-ARH6LBFXTYHNGPZC -s 10.244.0.41/32 -m comment --comment "default/web" -j KUBE-MARK-MASQ
        -A KUBE-SEP-ARH6LBFXTYHNGPZC -p tcp -m comment --comment "default/web" -m tcp -j DNAT \
        --to-destination 10.244.0.41:80
        -A KUBE-SVC-LOLE4ISW44XBNF3G -m comment --comment "default/web" -j KUBE-SEP-ARH6LBFXTYHNGPZC
        -X KUBE-SEP-FVA267UKPZAO4TGW
        COMMIT
        """, RestoreScript.between(chains(before), chains(after)));
    assertEquals("", RestoreScript.between(chains(after), chains(after)));
  }
}

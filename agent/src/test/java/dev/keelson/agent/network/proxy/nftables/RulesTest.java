package dev.keelson.agent.network.proxy.nftables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.sample.RuleTable;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RulesTest {
  static List<RuleTable.Case> cases() {
    return RuleTable.read("proxy/nftables/rules.txt").renewed(RulesTest::rules).cases();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void these_services_are_those_rules(RuleTable.Case each) {
    assertEquals(each.rules().strip(), rules(each).strip());
  }

  /** The kernel takes no rules in which it is there twice. */
  @Test
  void an_address_is_one_however_it_is_spelt() {
    var rules = rules(new SampleCluster()
        .service("first", "{clusterIP: 'fd00:96::1', externalIPs: ['fd00:99::50'], ports: [{port: 80}]}")
        .endpoints(8080, "fd00:0:1::2")
        .service("second", "{clusterIP: 'fd00:96::2', externalIPs: ['FD00:99:0::50'], ports: [{port: 80}]}")
        .endpoints(8080, "fd00:0:1::3", "fd00:0:2::3"), Family.IPV6);
    assertEquals(List.of("@services fd00:99:0:0:0:0:0:50 . tcp . 80 : goto share-1"),
        rules.lines().filter(line -> line.matches("(?i)@services fd00:99:.*")).toList());
  }

  /** The frame is shown where there are no services, and left out elsewhere. */
  private static String rules(RuleTable.Case each) {
    var cluster = SampleCluster.parse(each.lines());
    return cluster.isEmpty() ? Rules.all(Map.of(), SampleCluster.PLACE, Family.IPV4).whole().toString()
        : rules(cluster, Family.IPV4);
  }

  private static String rules(SampleCluster cluster, Family family) {
    return Rules.of(cluster.plans(), SampleCluster.PLACE, family).toString();
  }
}

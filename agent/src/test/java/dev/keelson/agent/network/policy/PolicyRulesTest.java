package dev.keelson.agent.network.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.sample.RuleTable;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PolicyRulesTest {
  static List<RuleTable.Case> cases() {
    return RuleTable.read("policy/rules.txt").renewed(PolicyRulesTest::rules).cases();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void these_policies_are_those_rules(RuleTable.Case each) {
    assertEquals(each.rules().strip(), rules(each).strip());
  }

  private static String rules(RuleTable.Case each) {
    var family = each.title().startsWith("IPv6") ? Family.IPV6 : Family.IPV4;
    return SamplePolicies.parse(each.lines()).rules(family).toString();
  }
}

package dev.keelson.agent.eviction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.cgroup.Pods;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.types.kubelet.v1beta1.KubeletConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class EvictionFlagsTest {
  private static EvictionPolicy policy(String... flags) {
    return CommandLine.populateCommand(new EvictionFlags(), flags).policy();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      --eviction-soft=memory.available<1Gi                 | memory.available has no grace period
      --eviction-soft=memory.available>1Gi                 | is not a valid threshold
      --eviction-soft-grace-period=memory=1m               | "memory" is not an eviction signal
      --eviction-soft-grace-period=memory.available=90     | is not a duration
      --eviction-soft-grace-period=memory.available=-1s    | is not a duration
      --eviction-minimum-reclaim=nodefs.available=101%     | is not an amount
      --eviction-pressure-transition-period=soon           | is not a duration
      """)
  void a_wrong_value_is_refused_with_its_flag(String flag, String expected) {
    var message = String.valueOf(assertThrows(UserError.class, () -> policy(flag)).getMessage());
    assertTrue(message.startsWith(flag.replaceFirst("=.*", ": ")) && message.contains(expected), message);
  }

  @Test
  void configz_has_the_fields_of_kubelet() {
    var shown = Pods.json("{}");
    policy("--eviction-hard=nodefs.available<7.5%", "--eviction-soft=memory.available<500Mi",
        "--eviction-soft-grace-period=memory.available=90s", "--eviction-max-pod-grace-period=20",
        "--eviction-minimum-reclaim=nodefs.available=1Gi").describe(KubeletConfiguration.of(shown));
    assertEquals(Pods.json("""
        {'evictionHard': {'nodefs.available': '7.5%'}, 'evictionSoft': {'memory.available': '500Mi'},
         'evictionSoftGracePeriod': {'memory.available': '1m30s'}, 'evictionMaxPodGracePeriod': 20,
         'evictionMinimumReclaim': {'nodefs.available': '1Gi'}, 'evictionPressureTransitionPeriod': '5m0s'}"""), shown);
  }
}

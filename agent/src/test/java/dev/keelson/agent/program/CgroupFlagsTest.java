package dev.keelson.agent.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.cgroup.CgroupDriver;
import dev.keelson.agent.machine.Reserve;
import dev.keelson.orchestrator.value.Quantity;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class CgroupFlagsTest {
  private static CgroupFlags parse(String... words) {
    return CommandLine.populateCommand(new CgroupFlags(), words);
  }

  @Test
  void the_driver_is_automatic_unless_it_is_named() {
    assertEquals(Optional.empty(), parse().driver());
    assertEquals(Optional.of(CgroupDriver.SYSTEMD), parse("--cgroup-driver=systemd").driver());
  }

  @Test
  void both_reservations_are_added() {
    var system = new Reserve(Map.of("cpu", Quantity.parse("500m")), Quantity.ZERO, Quantity.ZERO);
    assertEquals(Map.of("cpu", Quantity.parse("700m"), "memory", Quantity.parse("1Gi")),
        system.plus(parse("--kube-reserved=cpu=200m, memory=1Gi").kubeReserved()).quantities());
  }

  @ParameterizedTest
  @CsvSource({"--cgroup-driver=docker, neither cgroupfs nor systemd", "--kube-reserved=gpu=1, cannot be reserved",
      "--kube-reserved=cpu=much, not a quantity", "--kube-reserved=memory=-1Gi, not a quantity of 0 or more"})
  void a_wrong_value_is_refused(String word, String cause) {
    var refusal = assertThrows(CommandLine.ParameterException.class, () -> parse(word)).toString();
    assertTrue(refusal.contains(cause), refusal);
  }
}

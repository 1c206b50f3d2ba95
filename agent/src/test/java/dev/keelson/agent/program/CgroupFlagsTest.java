package dev.keelson.agent.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.cgroup.CgroupDriver;
import dev.keelson.agent.node.machine.Reserve;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class CgroupFlagsTest {
  private static final Reserve SYSTEM =
      new Reserve(Map.of("cpu", Quantity.parse("500m")), Quantity.ZERO, Quantity.ZERO);
  private static final Map<String, String> CAPACITY = Map.of("cpu", "2", "memory", "4Gi");

  private static CgroupFlags parse(String... words) {
    return CommandLine.populateCommand(new CgroupFlags(), words);
  }

  @Test
  void the_driver_is_automatic_unless_it_is_named() {
    assertEquals(Optional.empty(), parse().driver());
    assertEquals(Optional.of(CgroupDriver.SYSTEMD), parse("--cgroup-driver=systemd").driver());
  }

  @Test
  void both_reservations_are_added() throws IOException {
    assertEquals(Map.of("cpu", Quantity.parse("700m"), "memory", Quantity.parse("1Gi")),
        parse("--kube-reserved=cpu=200m, memory=1Gi").addTo(SYSTEM, CAPACITY).quantities());
  }

  @Test
  void more_than_the_machine_has_is_refused() {
    assertEquals("--kube-reserved and --system-reserved reserve 2100m of cpu, but this machine has only 2; reserve"
        + " less", assertThrows(IOException.class, () -> parse("--kube-reserved=cpu=1600m").addTo(SYSTEM, CAPACITY))
        .getMessage());
  }

  @ParameterizedTest
  @CsvSource({"--cgroup-driver=docker, neither cgroupfs nor systemd", "--kube-reserved=gpu=1, cannot be reserved",
      "--kube-reserved=cpu=much, not a quantity", "--kube-reserved=memory=-1Gi, not a quantity of 0 or more"})
  void a_wrong_value_is_refused(String word, String cause) {
    var refusal = assertThrows(CommandLine.ParameterException.class, () -> parse(word)).toString();
    assertTrue(refusal.contains(cause), refusal);
  }
}

package dev.keelson.orchestrator.operations.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.operations.upgrade.Step.State;
import dev.keelson.orchestrator.operations.upgrade.Upgrade.Phase;
import dev.keelson.orchestrator.upgrade.MachineReport;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class UpgradePlanTest {
  private static final OfferedPackage AMD = ModelCluster.deb("3", "amd64", 1);
  private static final OfferedPackage ARM = ModelCluster.deb("3", "arm64", 1);

  private final ModelCluster cluster = new ModelCluster("w", "s1", "s2", "n1", "n-arm");

  private static void refuses(ModelCluster cluster, String why, OfferedPackage... packages) {
    var message = String.valueOf(assertThrows(UserError.class, () -> cluster.start(packages)).getMessage());
    assertTrue(message.contains(why), message);
  }

  @Test
  void servers_go_first_and_return_last() {
    cluster.start(AMD, ARM);
    refuses(cluster, "still running");
    assertEquals(Phase.COMPLETE, cluster.settle().phase());
    assertEquals(Phase.COMPLETE, cluster.start(AMD).phase());
    assertEquals("2", cluster.start().version());
    assertEquals(Phase.COMPLETE, cluster.settle().phase());
    assertEquals("w s1 s2 n1 n-arm n1 n-arm w s1 s2", String.join(" ", cluster.installations));
    refuses(cluster, "no previous version");
  }

  @Test
  void a_server_that_has_joined_again_after_a_repair_is_upgraded_too() {
    cluster.start(AMD, ARM);
    cluster.repaired.add("s2");
    assertEquals(Phase.COMPLETE, cluster.settle().phase());
    assertEquals(List.of("w", "s1", "s2", "n1", "n-arm"), cluster.installations);
  }

  @Test
  void unfit_packages_are_refused() {
    refuses(cluster, "no package for n-arm (arm64, .deb)", AMD);
    refuses(new ModelCluster("s1"), "no machine has the architecture arm64", ModelCluster.deb("2", "arm64", 1));
    refuses(cluster, "1 is older than 2", ModelCluster.deb("1", "amd64", 1));
    refuses(cluster, "packages of one version", AMD, ModelCluster.deb("4", "arm64", 1));
    refuses(cluster, "for the same machines", AMD, ModelCluster.deb("3", "amd64", 2));
    refuses(cluster, "n-arm has too little disk space", AMD, ModelCluster.deb("3", "arm64", 1 << 20));
  }

  @Test
  void nothing_is_installed_if_the_last_of_many_machines_refuses_its_package() {
    for (int i = 2; i <= 20; i++) {
      cluster.set("n" + i, "2", "", "", MachineReport.State.NONE);
    }
    cluster.failsAfter.put("n20", MachineReport.State.STAGING);
    cluster.start(AMD, ARM);
    assertEquals(Optional.of("stopped at n20: it broke"), cluster.settle().failure());
    assertEquals(List.of(), cluster.installations);
  }

  @Test
  void a_failure_stops_the_upgrade_and_a_rollback_undoes_only_what_it_has_changed() {
    cluster.failsAfter.put("s2", MachineReport.State.INSTALLING);
    cluster.start(AMD, ARM);
    assertEquals(Optional.empty(), cluster.settle().orderFor(_ -> true));
    assertEquals("2", cluster.start().version());
    cluster.settle();
    assertEquals(List.of("w", "s1", "w", "s1"), cluster.installations);
  }

  @Test
  void no_restart_costs_the_quorum() {
    refuses(new ModelCluster("s1", "s2"), "two voting members", AMD);
    cluster.off.add("s2");
    refuses(cluster, "s2 is not healthy (unreachable)", AMD, ARM);
    cluster.off.clear();
    cluster.start(AMD, ARM);
    cluster.off.add("s2");
    assertTrue(cluster.settle().waitingFor().contains("would cost the quorum"));
    assertEquals(Phase.RUNNING, cluster.turn(NextStep.STEP_TIMEOUT).phase());
    assertEquals(List.of(), cluster.installations);
    cluster.off.clear();
    assertEquals(5, cluster.settle().stepsIn(State.DONE).size());
  }

  @Test
  void no_server_restarts_while_another_installs_for_a_cancelled_plan() {
    cluster.start(AMD, ARM);
    cluster.off.add("s2");
    cluster.settle();
    cluster.off.clear();
    cluster.set("s2", "2", "", "cancelled", MachineReport.State.INSTALLING);
    assertEquals(Phase.RUNNING, cluster.settle().phase());
    assertEquals(List.of(), cluster.installations);
  }

  @Test
  void machines_that_are_off_are_upgraded_when_they_return() {
    var five = new ModelCluster("s1", "s2", "s3", "s4", "s5", "n1", "n2", "n-arm");
    five.off.addAll(List.of("s2", "n1", "n2", "n-arm"));
    five.start(AMD);
    assertEquals(Phase.WAITING, five.settle().phase());
    assertEquals(five.settle(), five.turn(NextStep.STEP_TIMEOUT));
    five.off.clear();
    five.removed.add("n2");
    assertEquals(Phase.COMPLETE, five.settle().phase());
    assertEquals(List.of("s1", "s3", "s4", "s5", "s2", "n1"), five.installations);
    assertTrue(five.settle().stepsIn(State.MANUAL).getFirst().note().contains("no package for n-arm"));
  }

  @Test
  void a_short_silence_does_not_end_the_upgrade() {
    var single = new ModelCluster("s1", "n1");
    single.set("s1", "3", "", "", MachineReport.State.NONE);
    single.start(AMD);
    single.off.add("n1");
    assertEquals(Phase.RUNNING, single.turn(Duration.ZERO).phase());
    assertEquals(Phase.WAITING, single.turn(NextStep.RECONNECT_TIMEOUT).phase());
  }

  @Test
  void a_machine_that_stays_silent_after_its_order_stops_the_upgrade() {
    cluster.start(AMD, ARM);
    cluster.turn(Duration.ZERO);
    assertEquals(1, cluster.turn(Duration.ZERO).stepsIn(State.INSTALLING).size());
    cluster.off.add("w");
    assertEquals(Phase.RUNNING, cluster.settle().phase());
    assertTrue(cluster.turn(NextStep.STEP_TIMEOUT).failure().orElseThrow()
        .startsWith("stopped at w: it has reported no result"));
  }

  @Test
  void earlier_and_switched_off_machines_are_skipped_but_servers_go_first() {
    var single = new ModelCluster("s1", "n1", "n2", "n3");
    single.switchedOff.addAll(List.of("s1", "n1"));
    refuses(single, "no server can take part", AMD);
    single.switchedOff.remove("s1");
    single.earlier.add("n2");
    single.start(AMD);
    assertEquals(2, single.settle().stepsIn(State.MANUAL).size());
    assertEquals(List.of("s1", "n3"), single.installations);
    cluster.earlier.add("s2");
    refuses(cluster, "the release of s2", AMD, ARM);
    refuses(cluster, "\"sudo apt install -y ./amd64.deb\" or \"sudo apt install -y ./arm64.deb\"", AMD, ARM);
  }

  @Test
  void a_rollback_needs_a_format_that_the_previous_version_reads() {
    cluster.newestFormat = 4;
    cluster.start(AMD, ARM);
    cluster.settle();
    cluster.newestFormat = 5;
    cluster.format = 5;
    refuses(cluster, "data format 5, and 2 reads formats up to 4");
    cluster.format = 4;
    assertEquals(Phase.RUNNING, cluster.start().phase());
  }

  /** Jackson would also store the result of a method such as {@code isDone()}. */
  @Test
  void the_stored_plan_has_only_its_components() {
    var stored = Records.encode(new Upgrade("a", "2", List.of(), List.of(), "", false, Map.of()));
    assertEquals("""
        {"id":"a","version":"2","packages":[],"steps":[],"waitingFor":"","cancelled":false,"formats":{}}""",
        new String(stored, StandardCharsets.UTF_8));
  }
}

package dev.keelson.setup.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.operations.upgrade.Machine;
import dev.keelson.orchestrator.operations.upgrade.Machine.Role;
import dev.keelson.orchestrator.operations.upgrade.OfferedPackage;
import dev.keelson.orchestrator.operations.upgrade.Step;
import dev.keelson.orchestrator.operations.upgrade.Step.State;
import dev.keelson.orchestrator.operations.upgrade.Upgrade;
import dev.keelson.orchestrator.upgrade.PackageKind;
import dev.keelson.orchestrator.upgrade.SignedChecksums;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class UpgradeTextTest {
  private static final SharedFile FILE = new SharedFile("a".repeat(64), 1);

  private static Upgrade plan(State server, State node) {
    return new Upgrade("x", "3",
        List.of(new OfferedPackage("k (1).deb", "3", "amd64", PackageKind.DEB, FILE, SignedChecksums.NONE)),
        List.of(new Step(new Machine("a", Role.SERVER, "1"), "2", server, FILE.sha256(), ""),
            new Step(new Machine("b", Role.NODE, ""), "0.1.0", node, "", "a reason")), "", false, Map.of());
  }

  @Test
  void the_plan_has_commands_for_machines_that_cannot_take_part() {
    assertEquals("""
        MACHINE  ROLE    VERSION  ACTION
        a        server  2        install k (1).deb
        b        node    0.1.0    by hand: a reason
        The cluster has one server, so the API is down while it restarts. Pods keep running.
        To upgrade by hand, copy the package to b, and run there:
          sudo apt install -y './k (1).deb'
        Before the next machine, run on a server:
          sudo keelson status --wait=5m
        """.lines().toList(), UpgradeText.plan(plan(State.STAGING, State.MANUAL)));
  }

  @Test
  void the_result_names_the_machines_that_remain() {
    assertEquals(List.of("All machines run 3."), UpgradeText.result(plan(State.DONE, State.DONE)));
    assertEquals(List.of("b is off, and gets 3 when it returns."), UpgradeText.result(plan(State.DONE, State.OFF)));
    var failure = assertThrows(UserError.class, () -> UpgradeText.result(plan(State.DONE, State.FAILED)));
    assertTrue(String.valueOf(failure.getMessage()).startsWith("the upgrade to 3 stopped at b: a reason\n1 of 2"));
  }
}

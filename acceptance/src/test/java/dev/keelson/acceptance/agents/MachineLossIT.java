package dev.keelson.acceptance.agents;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Applications when machines die, stall or are cut off. Each test begins with three healthy nodes. */
@Tag("failover")
final class MachineLossIT extends OnThreeNodes {
  private MachineFaults faults;

  @BeforeAll
  void findMachines() {
    faults = new MachineFaults(cluster);
  }

  @AfterEach
  void heal() {
    faults.heal();
  }
}

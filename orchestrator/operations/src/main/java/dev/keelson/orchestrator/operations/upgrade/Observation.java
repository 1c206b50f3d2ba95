package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.orchestrator.upgrade.MachineReport;
import java.util.Optional;

/**
 * The result of querying a machine.
 *
 * @param facts empty unless it has responded, which an unhealthy machine may do too
 * @param cause why it is off
 */
record Observation(Machine machine, Presence presence, String version, Optional<MachineReport> facts, String cause) {
  enum Presence {
    HEALTHY,
    /** It does not respond, or is unhealthy. */
    OFF,
    /** It runs a release without {@code keelson upgrade}. */
    EARLIER,
    REMOVED
  }

  static Observation of(Machine machine, MachineReport facts) {
    return new Observation(machine, Presence.HEALTHY, facts.version(), Optional.of(facts), "");
  }

  static Observation withoutFacts(Machine machine, Presence presence, String version) {
    return new Observation(machine, presence, version, Optional.empty(), "");
  }

  static Observation off(Machine machine, String version, String cause) {
    return new Observation(machine, Presence.OFF, version, Optional.empty(), cause);
  }

  Observation unhealthy(String why) {
    return new Observation(machine, Presence.OFF, version, facts, why);
  }

  /** Returns the facts if the machine is healthy and accepts orders. */
  Optional<MachineReport> factsIfUpgradable() {
    return facts.filter(known -> presence == Presence.HEALTHY && !known.switchedOff() && known.obstacle().isEmpty());
  }

  boolean isInstalling() {
    return facts.filter(known -> known.state() == MachineReport.State.INSTALLING).isPresent();
  }
}

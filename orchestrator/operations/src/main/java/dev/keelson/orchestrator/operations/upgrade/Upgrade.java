package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.orchestrator.operations.status.Report;
import dev.keelson.orchestrator.operations.status.UpgradeFindings;
import dev.keelson.orchestrator.operations.upgrade.Step.State;
import dev.keelson.orchestrator.upgrade.PackageKind;
import dev.keelson.orchestrator.upgrade.SignedChecksums;
import dev.keelson.orchestrator.upgrade.UpgradeOrder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The plan of an upgrade or a rollback, with its progress. The releases before and after both read and write it, so a
 * new field must be optional.
 *
 * @param packages none for a rollback
 * @param steps one step per machine, in the order of installation
 * @param waitingFor why the next server may not restart yet, or empty
 * @param formats the newest data format that each version reads, for the versions that members have run
 */
public record Upgrade(String id, String version, List<OfferedPackage> packages, List<Step> steps, String waitingFor,
    boolean cancelled, Map<String, Integer> formats) {
  /** The overall state, derived from the steps. */
  public enum Phase {
    RUNNING,
    /** Only machines that are off remain. */
    WAITING,
    COMPLETE,
    STOPPED,
    CANCELLED
  }

  public Phase phase() {
    if (cancelled) {
      return Phase.CANCELLED;
    }
    if (!stepsIn(State.FAILED).isEmpty()) {
      return Phase.STOPPED;
    }
    if (steps.stream().anyMatch(step -> step.state().isActive())) {
      return Phase.RUNNING;
    }
    return stepsIn(State.OFF).isEmpty() ? Phase.COMPLETE : Phase.WAITING;
  }

  /** Whether a machine may still get an order. */
  public boolean inProgress() {
    return phase() == Phase.RUNNING || phase() == Phase.WAITING;
  }

  public boolean rollback() {
    return packages.isEmpty();
  }

  public List<Step> stepsIn(State state) {
    return steps.stream().filter(step -> step.state() == state).toList();
  }

  public Optional<OfferedPackage> packageOf(Step step) {
    return packages.stream().filter(offered -> offered.file().sha256().equals(step.sha256())).findFirst();
  }

  /** Such as {@code upgrade to 1.2.3}. */
  public String title() {
    return (rollback() ? "rollback to " : "upgrade to ") + version;
  }

  /** Such as {@code stopped at a: ...}; empty unless a machine has failed. */
  public Optional<String> failure() {
    return stepsIn(State.FAILED).stream().findFirst()
        .map(step -> "stopped at " + step.machine().name() + ": " + step.note());
  }

  /** Adds it to {@code keelson status}, unless it is complete or cancelled. */
  public void addTo(Report report) {
    if (inProgress() || phase() == Phase.STOPPED) {
      var count = ": " + stepsIn(State.DONE).size() + " of " + steps.size() + " machines done"
          + (stepsIn(State.OFF).isEmpty() ? "" : ", " + stepsIn(State.OFF).size() + " off")
          + (waitingFor.isEmpty() ? "" : "; " + waitingFor);
      UpgradeFindings.add(report, phase().name().toLowerCase(Locale.ROOT), version,
          (rollback() ? "back to " : "to ") + version + failure().map(why -> " " + why).orElse(count));
    }
  }

  /** Returns the machine's current order; empty if it has nothing to do now. */
  Optional<UpgradeOrder> orderFor(Predicate<Machine> machine) {
    return steps.stream().filter(step -> machine.test(step.machine()) && step.state().isActive() && inProgress())
        .findFirst().map(step -> {
          boolean install = step.state() == State.INSTALLING;
          if (rollback()) {
            return new UpgradeOrder(id, version, "", 0, PackageKind.NONE, true, install, SignedChecksums.NONE);
          }
          var offered = packageOf(step).orElseThrow();
          return new UpgradeOrder(id, version, step.sha256(), offered.file().size(), offered.kind(), false, install,
              offered.signed());
        });
  }

  Upgrade with(List<Step> next, String obstacle) {
    return new Upgrade(id, version, packages, next, obstacle, cancelled, formats);
  }

  Upgrade cancel() {
    return new Upgrade(id, version, packages, steps, "", true, formats);
  }
}

package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.orchestrator.operations.upgrade.Machine.Role;
import dev.keelson.orchestrator.operations.upgrade.Observation.Presence;
import dev.keelson.orchestrator.operations.upgrade.Step.State;
import dev.keelson.orchestrator.upgrade.MachineReport;
import dev.keelson.orchestrator.upgrade.PackageKind;
import dev.keelson.orchestrator.upgrade.PackageVersions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the next state of an upgrade plan from what its machines report. Has no side effects. */
final class NextStep {
  /** Longer than a machine takes to install a package, time out waiting to become healthy, and roll back. */
  static final Duration STEP_TIMEOUT = Duration.ofMinutes(30);
  /** An agent needs a moment to reconnect after its server has restarted. */
  static final Duration RECONNECT_TIMEOUT = Duration.ofMinutes(1);
  /** Limits the downloads from the servers. */
  private static final int STAGING_MAX = 8;

  private NextStep() {}

  /** Returns the steps whose machines must be polled before {@link #advance}. */
  static List<Step> toPoll(Upgrade plan) {
    var installing = plan.stepsIn(State.INSTALLING);
    return !installing.isEmpty() ? installing : Stream.of(plan.stepsIn(State.STAGING).stream().limit(STAGING_MAX),
        plan.stepsIn(State.STAGED).stream().limit(1), plan.stepsIn(State.OFF).stream()).flatMap(steps -> steps)
        .toList();
  }

  /** Updates the member IDs in the plan, because a server that repairs its data rejoins with a new ID. */
  static Upgrade afterRepairs(Upgrade plan, Quorum quorum) {
    return plan.with(plan.steps().stream()
        .map(step -> quorum.successor(step.machine()).map(step::with).orElse(step)).toList(), plan.waitingFor());
  }

  /** {@code unchanged} is the time since the plan last changed. */
  static Upgrade advance(Upgrade plan, List<Observation> observations, Quorum quorum, Duration unchanged) {
    var byMachine = observations.stream().collect(Collectors.toMap(Observation::machine, seen -> seen));
    var steps = new ArrayList<Step>();
    for (var step : plan.steps()) {
      var seen = byMachine.get(step.machine());
      if (seen == null) {
        steps.add(step);
      } else if (seen.presence() != Presence.REMOVED) {
        steps.add(step.state() == State.INSTALLING ? advanceInstalling(plan, step, seen, unchanged)
            : advanceStaging(plan, step, seen, unchanged));
      }
    }
    var updated = plan.with(steps, "");
    var next = updated.stepsIn(State.STAGED).stream().findFirst().filter(step -> byMachine.containsKey(step.machine()));
    // A server may still carry out the order of a cancelled plan.
    boolean busy = !plan.stepsIn(State.INSTALLING).isEmpty()
        || observations.stream().anyMatch(seen -> seen.machine().role() != Role.NODE && seen.isInstalling());
    // Every machine that runs has accepted its package before the first one changes.
    if (next.isEmpty() || !updated.inProgress() || !updated.stepsIn(State.STAGING).isEmpty() || busy) {
      return updated;
    }
    var started = steps.stream().map(step -> step.equals(next.get()) ? step.with(State.INSTALLING, "") : step).toList();
    return quorum.obstacleToStart(next.get().machine()).map(obstacle -> plan.with(steps, obstacle))
        .orElseGet(() -> plan.with(started, ""));
  }

  private static Step advanceInstalling(Upgrade plan, Step step, Observation seen, Duration unchanged) {
    boolean overdue = unchanged.compareTo(STEP_TIMEOUT) >= 0;
    return switch (progress(plan, seen)) {
      case DONE -> step.with(State.DONE, "");
      case FAILED -> step.with(State.FAILED, seen.facts().orElseThrow().message());
      default -> !overdue ? step : step.with(State.FAILED, "it has reported no result for " + STEP_TIMEOUT.toMinutes()
          + " minutes; check that it runs, and see \"journalctl -u keelson-upgrade\" there");
    };
  }

  private static Step advanceStaging(Upgrade plan, Step step, Observation seen, Duration unchanged) {
    boolean overdue = unchanged.compareTo(STEP_TIMEOUT) >= 0;
    var assessed = initialStep(plan, seen);
    if (step.state() == State.OFF && assessed.state() == State.OFF) {
      return step; // a cause that varies must not cost a write each time
    }
    if (assessed.state() == State.OFF && unchanged.compareTo(RECONNECT_TIMEOUT) < 0) {
      return step.with(State.STAGING, "");
    }
    if (step.state() == State.OFF || assessed.state() != State.STAGING) {
      return assessed;
    }
    return switch (progress(plan, seen)) {
      case STAGED -> step.with(State.STAGED, "");
      case FAILED -> step.with(State.FAILED, seen.facts().orElseThrow().message());
      default -> !overdue || step.state() == State.STAGED ? step.with(State.STAGING, "") : step.with(State.FAILED,
          "it has not fetched its package within " + STEP_TIMEOUT.toMinutes()
          + " minutes; check its network and its log");
    };
  }

  private static MachineReport.State progress(Upgrade plan, Observation seen) {
    return seen.facts().filter(facts -> facts.orderId().equals(plan.id())).map(MachineReport::state)
        .orElse(MachineReport.State.NONE);
  }

  /** The first step of a machine, when the plan is made or when the machine returns. */
  static Step initialStep(Upgrade plan, Observation seen) {
    var step = new Step(seen.machine(), seen.version(), State.STAGING, "", "");
    if (seen.presence() == Presence.EARLIER) {
      return step.with(State.MANUAL, "its release cannot take part");
    }
    if (seen.presence() != Presence.HEALTHY || seen.isInstalling()) {
      return step.with(State.OFF, seen.isInstalling() ? "it is installing another package" : seen.cause());
    }
    var facts = seen.facts().orElseThrow();
    int order = PackageVersions.compare(plan.version(), facts.version());
    if (order == 0) {
      return step.with(State.DONE, "");
    }
    if (seen.factsIfUpgradable().isEmpty()) {
      return step.with(State.MANUAL,
          facts.switchedOff() ? "upgrades are switched off by " + MachineReport.SWITCH : facts.obstacle());
    }
    if (plan.rollback()) {
      return facts.previousVersion().equals(plan.version()) ? step
          : step.with(State.MANUAL, "it has not kept version " + plan.version());
    }
    return order < 0 ? step.with(State.MANUAL, "it runs a newer version")
        : plan.packages().stream().filter(offered -> offered.fits(facts)).findFirst()
            .map(offered -> new Step(seen.machine(), seen.version(), State.STAGING, offered.file().sha256(), ""))
            .orElseGet(() -> step.with(State.MANUAL, noPackage(seen.machine().name(), facts)));
  }

  static String noPackage(String name, MachineReport facts) {
    return "there is no package for " + name + " (" + facts.arch() + ", "
        + (facts.kind() == PackageKind.DEB ? ".deb" : ".tar.gz") + ")";
  }
}

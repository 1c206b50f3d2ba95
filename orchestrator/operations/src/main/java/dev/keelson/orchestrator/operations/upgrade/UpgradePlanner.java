package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.status.MemberHealth;
import dev.keelson.orchestrator.operations.upgrade.Machine.Role;
import dev.keelson.orchestrator.operations.upgrade.Observation.Presence;
import dev.keelson.orchestrator.operations.upgrade.Step.State;
import dev.keelson.orchestrator.operations.upgrade.Upgrade.Phase;
import dev.keelson.orchestrator.upgrade.MachineReport;
import dev.keelson.orchestrator.upgrade.PackageVersions;
import dev.keelson.orchestrator.upgrade.UpgradeOrder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Creates the plan for a request, or throws a UserError that says why it is refused. Has no side effects.
 *
 * @param machines all machines, in upgrade order
 * @param last the cluster's latest plan
 */
record UpgradePlanner(List<MemberHealth> members, List<Observation> machines, Optional<Upgrade> last) {
  /** The data format that every release with {@code keelson upgrade} can read. */
  private static final int COMMON_FORMAT = 3;

  Upgrade plan(UpgradeRequest request) {
    requireIdle(last);
    checkHealth();
    var version = request.rollback() ? previousVersion() : versionOf(request.packages());
    var goal = new Upgrade(request.id(), version, request.packages(), List.of(), "", false, formats());
    if (!goal.rollback()) {
      machines.forEach(seen -> seen.factsIfUpgradable()
          .ifPresent(facts -> checkPackage(goal, seen.machine().name(), facts)));
      checkArchitecture(goal.packages());
    }
    var ordered = !goal.rollback() ? machines.stream()
        : machines.stream().sorted(Comparator.comparing(seen -> seen.machine().role() != Role.NODE));
    var plan = goal.with(ordered.map(seen -> NextStep.initialStep(goal, seen)).toList(), "");
    if (plan.inProgress()) {
      checkServers(plan);
    }
    return plan;
  }

  static void requireIdle(Optional<Upgrade> last) {
    if (last.isPresent() && last.get().phase() == Phase.RUNNING) {
      throw new UserError("the " + last.get().title() + " is still running: follow it with \"keelson upgrade\", or"
          + " end it with \"keelson upgrade --cancel\"");
    }
  }

  private void checkHealth() {
    for (var each : members) {
      if (each.hasAlarm() || (each.member().responds() && !each.isHealthy())) {
        throw new UserError((each.hasAlarm() ? "the store has an alarm"
            : each.member().name() + " is not healthy (" + each.state() + ")") + ": see \"keelson status\"");
      }
    }
    for (var seen : machines) {
      if (seen.isInstalling()) {
        throw new UserError(seen.machine().name() + " is still installing a package: try again when it has finished");
      }
    }
  }

  private static String versionOf(List<OfferedPackage> packages) {
    var first = packages.getFirst();
    var kinds = new HashMap<String, OfferedPackage>();
    for (var offered : packages) {
      if (!offered.version().equals(first.version())) {
        throw new UserError(first.name() + " has version " + first.version() + ", but " + offered.name() + " has "
            + offered.version() + ": give packages of one version");
      }
      var duplicate = kinds.put(offered.arch() + offered.kind(), offered);
      if (duplicate != null) {
        throw new UserError(duplicate.name() + " and " + offered.name()
            + " are for the same machines: give one of them");
      }
    }
    return first.version();
  }

  private static void checkPackage(Upgrade goal, String name, MachineReport facts) {
    int order = PackageVersions.compare(goal.version(), facts.version());
    if (order < 0) {
      throw new UserError("version " + goal.version() + " is older than " + facts.version() + " on " + name
          + ": give a newer package, or go back with \"keelson upgrade --rollback\"");
    }
    if (order > 0) {
      var offered = goal.packages().stream().filter(each -> each.fits(facts)).findFirst().orElseThrow(
          () -> new UserError(NextStep.noPackage(name, facts) + ": add one of that architecture and kind"));
      long missing = UpgradeOrder.missingMebibytes(offered.file().size(), facts.freeBytes());
      if (missing > 0) {
        throw new UserError(name + " has too little disk space for the upgrade: free " + missing + " MiB there");
      }
    }
  }

  /** Refuses packages that fit no machine, even if none needs an upgrade. An unresponsive machine may fit any. */
  private void checkArchitecture(List<OfferedPackage> packages) {
    var offered = packages.stream().map(OfferedPackage::arch).distinct().toList();
    if (machines.stream().allMatch(seen -> seen.facts().filter(facts -> !offered.contains(facts.arch())).isPresent())) {
      throw new UserError("no machine has the architecture " + String.join(" or ", offered) + ": give a package for "
          + machines.getFirst().facts().orElseThrow().arch());
    }
  }

  /** After a partial upgrade, the machines that it did not reach keep an even older version, which does not count. */
  private String previousVersion() {
    var all = machines.stream().flatMap(seen -> seen.factsIfUpgradable().stream()).toList();
    var newest = all.stream().map(MachineReport::version).max(PackageVersions::compare).orElse("");
    var version = all.stream().filter(facts -> facts.version().equals(newest)).map(MachineReport::previousVersion)
        .filter(previous -> previous.matches("[\\w.+~:-]{1,100}") && PackageVersions.compare(previous, newest) < 0)
        .findFirst().orElseThrow(() -> new UserError("there is no previous version to go back to: machines keep one"
            + " only from \"keelson upgrade\" until a rollback; install the earlier package by hand, nodes first"));
    int format = members.stream().mapToInt(MemberHealth::format).max().orElse(0);
    int readable = formats().getOrDefault(version, COMMON_FORMAT);
    if (format > readable) {
      throw new UserError("the cluster has data format " + format + ", and " + version + " reads formats up to "
          + readable + ": to go back, first restore the backup from before the upgrade");
    }
    return version;
  }

  private Map<String, Integer> formats() {
    var formats = new HashMap<>(last.map(Upgrade::formats).orElse(Map.of()));
    for (var each : members) {
      machines.stream().filter(seen -> seen.machine().equals(Machine.of(each)) && seen.presence() == Presence.HEALTHY)
          .forEach(seen -> formats.put(seen.version(), each.newestFormat()));
    }
    return formats;
  }

  private void checkServers(Upgrade plan) {
    // Such a server would not drive the plan as the leader, nor give orders to the agents that are connected to it.
    var earlier = machines.stream().filter(seen -> seen.presence() == Presence.EARLIER).map(Observation::machine)
        .filter(machine -> machine.role() != Role.NODE).map(Machine::name).toList();
    if (!earlier.isEmpty()) {
      throw EarlierServers.refusal(earlier, plan.packages());
    }
    if (!plan.rollback() && plan.steps().stream().filter(step -> step.machine().role() == Role.SERVER)
        .noneMatch(step -> step.state() == State.STAGING || step.state() == State.DONE)) {
      throw new UserError(plan.steps().stream().filter(step -> step.machine().role() == Role.SERVER)
          .map(step -> step.machine().name() + ": " + step.note())
          .collect(Collectors.joining("; ", "no server can take part (", "): upgrade the servers by hand first")));
    }
    for (var step : plan.stepsIn(State.STAGING)) {
      new Quorum(members).obstacle(step.machine()).ifPresent(obstacle -> {
        throw new UserError(obstacle);
      });
    }
  }
}

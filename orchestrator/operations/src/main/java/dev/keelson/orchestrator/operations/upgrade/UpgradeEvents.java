package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.operations.status.ServerEvents;
import dev.keelson.orchestrator.operations.upgrade.Step.State;
import dev.keelson.orchestrator.user.User;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the course of an upgrade to the log and to events, because auditing is off by default. Thread-safe. */
record UpgradeEvents(ServerEvents events, String server) {
  private static final Logger LOG = LoggerFactory.getLogger(UpgradeEvents.class);

  void started(Upgrade plan, User user) {
    record(EventType.NORMAL, "UpgradeStarted", user.name() + " started the " + describe(plan));
  }

  void cancelled(Upgrade plan, User user) {
    record(EventType.NORMAL, "UpgradeCancelled", user.name() + " cancelled the " + plan.title());
  }

  void advanced(Upgrade before, Upgrade after) {
    var known = Set.copyOf(before.steps());
    after.stepsIn(State.DONE).stream().filter(step -> !known.contains(step)).forEach(step ->
        record(EventType.NORMAL, "MachineUpgraded", step.machine().name() + " runs " + after.version()));
    after.stepsIn(State.MANUAL).stream().filter(step -> !known.contains(step)).forEach(step -> record(EventType.WARNING,
        "MachineSkipped", "The " + after.title() + " skips " + step.machine().name() + ": " + step.note()));
    after.failure().ifPresent(why -> record(EventType.WARNING, "UpgradeStopped", "The " + after.title() + " " + why));
  }

  static String describe(Upgrade plan) {
    return plan.title() + plan.packages().stream()
        .map(offered -> ", " + offered.name() + " sha256:" + offered.file().sha256()).collect(Collectors.joining());
  }

  private void record(EventType type, String reason, String message) {
    LOG.info("{}", message);
    events.record(server, type, reason, message);
  }
}

package dev.keelson.setup.upgrade;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.upgrade.Machine.Role;
import dev.keelson.orchestrator.operations.upgrade.Step;
import dev.keelson.orchestrator.operations.upgrade.Step.State;
import dev.keelson.orchestrator.operations.upgrade.Upgrade;
import dev.keelson.setup.status.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines that {@code keelson upgrade} prints. */
final class UpgradeText {
  private UpgradeText() {}

  static List<String> plan(Upgrade plan) {
    var lines = new ArrayList<>(TextTable.of(List.of("MACHINE", "ROLE", "VERSION", "ACTION"), plan.steps().stream()
        .map(step -> List.of(step.machine().name(), step.machine().role().name().toLowerCase(Locale.ROOT), step.from(),
            action(plan, step)))).lines().toList());
    var servers = plan.steps().stream().filter(step -> step.machine().role() == Role.SERVER).toList();
    if (servers.size() == 1 && servers.getFirst().state() == State.STAGING) {
      lines.add("The cluster has one server, so the API is down while it restarts. Pods keep running.");
    }
    if (!plan.stepsIn(State.MANUAL).isEmpty() && !plan.rollback()) {
      lines.add(plan.stepsIn(State.MANUAL).stream().map(step -> step.machine().name())
          .collect(Collectors.joining(", then ", "To upgrade by hand, copy the package to ", ", and run there:")));
      plan.packages().forEach(offered -> lines.add("  " + offered.installCommand()));
      lines.add("Before the next machine, run on a server:");
      lines.add("  sudo keelson status --wait=5m");
    }
    return lines;
  }

  private static String action(Upgrade plan, Step step) {
    return switch (step.state()) {
      case DONE -> "none";
      case OFF -> "when it returns (" + step.note() + ")";
      case MANUAL -> "by hand: " + step.note();
      default -> plan.packageOf(step).map(offered -> "install " + offered.name()).orElse("return to " + plan.version());
    };
  }

  /** Everything that has happened so far; the caller prints the new lines. */
  static List<String> progress(Upgrade plan) {
    var lines = new ArrayList<String>();
    for (var step : plan.steps()) {
      boolean changed = step.state() == State.DONE && !step.from().equals(plan.version());
      if (changed || (step.state() == State.INSTALLING && plan.inProgress())) {
        lines.add(step.machine().name() + ": installing " + plan.version());
      }
      if (changed) {
        lines.add(step.machine().name() + ": runs " + plan.version());
      }
    }
    if (plan.inProgress() && !plan.stepsIn(State.STAGING).isEmpty()) {
      lines.add("Waiting for the machines to check version " + plan.version());
    }
    if (!plan.waitingFor().isEmpty()) {
      lines.add("Waiting: " + plan.waitingFor());
    }
    return lines;
  }

  /** Returns the result of a finished plan. Throws a UserError if it has failed or was cancelled. */
  static List<String> result(Upgrade plan) {
    if (plan.cancelled() || plan.failure().isPresent()) {
      int done = plan.stepsIn(State.DONE).size();
      throw new UserError("the " + plan.title() + " " + plan.failure().orElse("was cancelled") + "\n" + done + " of "
          + plan.steps().size() + " machines have reached that version. To try again, run \"keelson upgrade "
          + (plan.rollback() ? "--rollback" : "PACKAGE...") + "\""
          + (done == 0 || plan.rollback() ? "." : "; to go back, \"keelson upgrade --rollback\"."));
    }
    var lines = new ArrayList<String>();
    plan.stepsIn(State.OFF).forEach(step ->
        lines.add(step.machine().name() + " is off, and gets " + plan.version() + " when it returns."));
    plan.stepsIn(State.MANUAL)
        .forEach(step -> lines.add(step.machine().name() + " is left to you: " + step.note() + "."));
    return lines.isEmpty() ? List.of("All machines run " + plan.version() + ".") : lines;
  }

  static List<String> cancelled(Upgrade plan) {
    return Stream.concat(Stream.of("Cancelled the " + plan.title() + "."), plan.stepsIn(State.INSTALLING).stream()
        .map(step -> "If " + step.machine().name() + " has begun to install it, it finishes that.")).toList();
  }
}

package dev.keelson.bench.campaign;

import static dev.keelson.base.time.SystemTime.CLOCK;
import static dev.keelson.bench.campaign.Action.NO_OP;

import dev.keelson.bench.campaign.Machines.CommandResult;
import dev.keelson.bench.campaign.Timeline.Fault;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Runs an operator's commands during faults. Repeats a failed command, but never repairs the cluster. */
record Operations(Machines machines, Timeline timeline, Progress progress) {
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(90);
  /** The time for an operation to complete once the faults have ended. */
  private static final long LIMIT_MILLIS = 300_000;

  /** Waits only briefly for health, so that servers are also restarted during a fault. */
  private static final String RESTART_SERVER = """
      systemctl restart keelson-server
      until ss -Hltn 'sport = :2380' | grep -q .; do sleep 0.5; done
      keelson status --wait=15s || true""";

  private static final String IS_INSTALLING = "systemctl is-active keelson-upgrade";

  private interface Command {
    CommandResult run() throws IOException, InterruptedException;
  }

  /** Returns when the operation is complete, and all faults of the episode have ended. */
  void play(Fault operation, CountDownLatch faults) throws IOException, InterruptedException {
    var node = "m" + operation.machine();
    switch (operation.kind()) {
      case ROLLOUT -> timeline.record(operation, NO_OP, () -> rollOut(faults), NO_OP);
      case DRAIN -> timeline.record(operation, NO_OP, () -> {
        retryUntilSuccess(faults, () -> machines.kubectl(ATTEMPT_TIMEOUT, "drain", "--ignore-daemonsets", node));
        faults.await();
      }, () -> retryUntilSuccess(faults, () -> machines.kubectl(ATTEMPT_TIMEOUT, "uncordon", node)));
      case RESTART -> timeline.record(operation, NO_OP, this::restartServers, NO_OP);
      case UPGRADE -> timeline.record(operation, NO_OP, () -> upgrade(faults), NO_OP);
      default -> throw new IllegalArgumentException(operation.name() + " is not an operation");
    }
  }

  /** Waits until a machine installs the upgrade. The backup and the copying before that take an unknown time. */
  void awaitInstallation() throws IOException, InterruptedException {
    retryUntilSuccess(new CountDownLatch(0), () -> {
      var result = machines.tryRunOn(1, ATTEMPT_TIMEOUT, IS_INSTALLING);
      for (int machine = 2; machine <= Machines.ALL.size() && !result.succeeded(); machine++) {
        result = machines.tryRunOn(machine, ATTEMPT_TIMEOUT, IS_INSTALLING);
      }
      return result;
    });
    progress.log("  the first machine installs the upgrade");
  }

  private void rollOut(CountDownLatch faults) throws IOException, InterruptedException {
    var patch = "{\"spec\": {\"template\": {\"metadata\": {\"annotations\": {\"rollout\": \"%d\"}}}}}"
        .formatted(CLOCK.millis());
    retryUntilSuccess(faults, () -> machines.kubectl(ATTEMPT_TIMEOUT, "patch", "deployment", "spread", "single",
        "--patch", patch));
    retryUntilSuccess(faults, () -> machines.kubectl(ATTEMPT_TIMEOUT, "rollout", "status", "deployment", "spread",
        "single"));
  }

  /** Skips unusable machines, as an unattended script would. */
  private void restartServers() throws IOException, InterruptedException {
    for (int machine : Machines.ALL) {
      if (timeline.isUsable(machine)) {
        progress.log("  restarting the server on m" + machine);
        var _ = machines.tryRunOn(machine, RESTART_TIMEOUT, RESTART_SERVER);
      }
    }
  }

  /** The manual says to run the command again if an upgrade has stopped or was refused. */
  private void upgrade(CountDownLatch faults) throws IOException, InterruptedException {
    var first = machines.tryRunOn(1, Duration.ofMillis(2 * LIMIT_MILLIS), "keelson upgrade /mnt/next.deb");
    progress.log("  keelson upgrade exited with " + first.exit() + " " + lastError(first));
    faults.await();
    var upgraded = "[[ $(dpkg-query -W -f '${Version}' keelson) == 99.0.0 ]]";
    for (int machine : Machines.ALL) {
      retryUntilSuccess(faults, () -> {
        if (!first.succeeded() && !machines.tryRunOn(machine, ATTEMPT_TIMEOUT, upgraded).succeeded()) {
          var again =
              machines.tryRunOn(1, Duration.ofMillis(LIMIT_MILLIS), "keelson upgrade || keelson upgrade /mnt/next.deb");
          progress.log("  keelson upgrade, repeated, exited with " + again.exit() + " " + lastError(again));
        }
        return machines.tryRunOn(machine, ATTEMPT_TIMEOUT, upgraded);
      });
    }
    // This command returns when the last machine is healthy, and no upgrade runs any more.
    var _ = machines.tryRunOn(1, Duration.ofMillis(LIMIT_MILLIS), "keelson upgrade");
  }

  private static String lastError(CommandResult result) {
    return result.succeeded() ? "" : result.err().lines().reduce("", (_, later) -> later);
  }

  private static void retryUntilSuccess(CountDownLatch faults, Command command) throws IOException,
      InterruptedException {
    long deadline = CLOCK.millis() + LIMIT_MILLIS;
    for (var result = command.run(); !result.succeeded(); result = command.run()) {
      if (faults.getCount() > 0) {
        deadline = CLOCK.millis() + LIMIT_MILLIS;
      } else if (CLOCK.millis() > deadline) {
        var _ = result.check();
      }
      Thread.sleep(1_000);
    }
  }
}

package dev.keelson.setup.install;

import dev.keelson.base.GoDuration;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.setup.config.Program;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Waits on the command's thread until the started programs can run pods. */
final class Readiness {
  /** The only pending reason that counts as ready, because the user installs the pod network after this command. */
  static final String NO_POD_NETWORK = "no pod network is installed";
  private static final Duration POLL = Duration.ofMillis(100);
  /** Longer than {@link #POLL}, because each check of a unit runs systemctl, and the programs need the CPU. */
  private static final Duration UNIT_POLL = Duration.ofSeconds(1);
  private static final Duration FIRST_REMINDER = Duration.ofSeconds(15);
  private static final Duration REMINDER = Duration.ofSeconds(30);

  private final Plan plan;
  private final Cluster cluster;
  private final Units units;
  private final Progress progress;
  private final Host host;
  private final Duration timeout;
  private final Duration deadline;

  Readiness(Plan plan, Cluster cluster, Units units, Progress progress, Duration timeout) {
    this.plan = plan;
    this.cluster = cluster;
    this.units = units;
    this.progress = progress;
    this.host = progress.host();
    this.timeout = timeout;
    this.deadline = host.elapsed().plus(timeout);
  }

  /** Ignores node reports from before {@code agentStart}, which come from a previous process. */
  void await(Instant agentStart) throws IOException, InterruptedException {
    var files = plan.files();
    var name = plan.identity().name();
    if (plan.role() == Role.WITNESS) {
      await("the witness", List.of(Program.SERVER), () -> cluster.witnessPending(files));
      progress.step("Witness " + name + " is a voting member");
      return;
    }
    if (plan.role().isServer()) {
      await("the server", List.of(Program.SERVER), () -> cluster.serverPending(files));
      if (plan.role() == Role.FIRST_SERVER && files.nodeKubeconfigs().isEmpty()) {
        // The server registers its token in the background, and until then the agent's failures mean nothing.
        var token = plan.serverToken().orElseThrow();
        await("the server", List.of(Program.SERVER), () -> cluster.tokenPending(files, token));
      }
      progress.step(plan.role() == Role.FIRST_SERVER ? "The server is ready"
          : "The server is ready, and is a voting member");
      units.resetFailureCount(Program.AGENT); // it may have given up on a server that was slow to start
    }
    var needsNetwork = new AtomicBoolean();
    await("node " + name, plan.role().programs(), () -> {
      var reason = cluster.nodePending(files, name, agentStart);
      needsNetwork.set(reason.equals(Optional.of(NO_POD_NETWORK)));
      return reason.filter(_ -> !needsNetwork.get());
    });
    if (plan.role().isServer()) {
      await("the controllers", List.of(Program.SERVER), () -> cluster.podsPending(files));
    }
    progress.step("Node " + name + (!needsNetwork.get() ? " is Ready" : " is registered. The cluster has"
        + " --pod-network=none, so the node becomes Ready when a pod network, such as Flannel, runs on it"));
  }

  private void await(String what, List<Program> needed, Supplier<Optional<String>> pending)
      throws IOException, InterruptedException {
    // Older warnings are about problems that may be solved: a lasting one is logged again.
    var begun = host.now();
    var reminded = begun;
    var unitsDue = host.elapsed().plus(UNIT_POLL);
    var reminderDue = host.elapsed().plus(FIRST_REMINDER);
    var polls = Wait.forever().every(POLL).on(host.monotonicClock()).start();
    for (var reason = pending.get(); reason.isPresent(); reason = pending.get()) {
      var now = host.elapsed();
      if (now.compareTo(unitsDue) >= 0) {
        for (var program : needed) {
          units.check(program, plan.command());
        }
        unitsDue = host.elapsed().plus(UNIT_POLL);
      }
      var program = needed.getLast();
      if (now.compareTo(deadline) >= 0) {
        throw new UserError("timed out after " + GoDuration.format(timeout) + " waiting for " + what + ": "
            + explain(reason.get(), program, begun) + "; see \"journalctl -u " + program.unit() + "\", or run \""
            + plan.command() + "\" again to keep waiting");
      }
      if (now.compareTo(reminderDue) >= 0) {
        progress.step("Still waiting for " + what + ": " + explain(reason.get(), program, reminded));
        reminded = host.now();
        reminderDue = now.plus(REMINDER);
      }
      polls.awaitNext();
    }
  }

  private String explain(String reason, Program program, Instant since) throws InterruptedException {
    return reason + units.lastWarning(program, since).map(warning -> " (logged: " + warning + ")").orElse("");
  }
}

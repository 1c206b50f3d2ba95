package dev.keelson.agent.volume.backup;

import dev.keelson.agent.cgroup.Freezer;
import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.GoDuration;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Freezes cgroups while some work is done. A shell in its own session does the freezing, and thaws when its input ends
 * or the limit has passed, so an agent that dies or stalls leaves nothing frozen.
 */
final class Freeze {
  private static final Duration POLL = Duration.ofMillis(5);
  private static final int TIMED_OUT = 124;

  /** Each line of input freezes again, and is echoed: cgroup v1 can miss a process that is forking. */
  private static final String SCRIPT = """
      set -u
      seconds=$1 frozen=$2 thawed=$3 child=
      shift 3
      trap '[ -z "$child" ] || { kill "$child"; wait "$child"; }; for file; do echo "$thawed" >"$file"; done' EXIT
      trap 'exit 1' HUP INT TERM
      exec 3<&0 2>/dev/null
      timeout "$seconds" sh -c 'while read -r _; do for file; do echo "$0" >"$file"; done; echo; done; exit 0' \\
        "$frozen" "$@" <&3 &
      child=$!
      wait "$child"
      code=$? child=
      exit "$code"
      """;

  /** Must end soon after an interrupt. */
  @FunctionalInterface
  interface Work {
    void run() throws IOException, InterruptedException;
  }

  private Freeze() {}

  /** Runs the work with the cgroups frozen. Throws if any of their processes may have run meanwhile. */
  static void during(List<Path> cgroups, Duration limit, Work work) throws IOException, InterruptedException {
    var freezers = new ArrayList<Freezer>();
    var others = new ArrayList<Path>();
    cgroups.forEach(cgroup -> Freezer.of(cgroup).ifPresentOrElse(freezers::add, () -> others.add(cgroup)));
    requireEmpty(others);
    if (freezers.isEmpty()) {
      work.run();
    } else {
      var shell = start(freezers, limit);
      try {
        supervise(shell, freezers, limit, work);
      } finally {
        release(shell);
        for (var cgroup : cgroups) {
          Freezer.thaw(cgroup); // in case the shell was killed
        }
      }
    }
    requireEmpty(others);
  }

  /** Fails if a cgroup that is not frozen has processes: a starting pod gets its volumes before its cgroup. */
  private static void requireEmpty(List<Path> unfrozen) throws IOException {
    for (var cgroup : unfrozen) {
      if (!PodCgroups.processes(cgroup).isEmpty()) {
        throw new IOException(Freezer.of(cgroup).isPresent() ? "a pod started during the backup's last pass; try again"
            : "cannot pause the pods, because " + cgroup + " has no freezer; mount the freezer cgroup controller");
      }
    }
  }

  static Process start(List<Freezer> freezers, Duration limit) throws IOException {
    var command = new ArrayList<>(List.of("setsid", "sh", "-c", SCRIPT, "keelson-freeze",
        Math.max(1, limit.toMillis()) + "e-3", freezers.getFirst().frozen(), freezers.getFirst().thawed()));
    freezers.forEach(freezer -> command.add(freezer.control().toString()));
    return Tools.HOST.start(command.toArray(String[]::new));
  }

  /** Repeats the request to freeze until all are frozen. The first check comes one poll after the first request. */
  static void freeze(Process shell, List<Freezer> freezers) throws IOException, InterruptedException {
    var polls = Wait.forever().every(POLL).start();
    do {
      shell.getOutputStream().write('\n');
      shell.getOutputStream().flush();
      if (shell.getInputStream().read() < 0) {
        throw new IOException("the shell that freezes the pods has exited; try again");
      }
      polls.awaitNext();
    } while (!areFrozen(freezers));
  }

  private static void supervise(Process shell, List<Freezer> freezers, Duration limit, Work work)
      throws IOException, InterruptedException {
    var stayedFrozen = new FutureTask<Boolean>(() -> {
      freeze(shell, freezers);
      work.run();
      return areFrozen(freezers);
    });
    var ended = CompletableFuture.runAsync(stayedFrozen, task -> Threads.startPlatform("backup pause", task));
    try {
      var _ = shell.onExit().thenRun(() -> stayedFrozen.cancel(true));
      if (!stayedFrozen.get()) {
        throw thawedEarly(shell, limit);
      }
    } catch (CancellationException _) {
      throw thawedEarly(shell, limit);
    } catch (ExecutionException failed) {
      release(shell);
      throw shell.exitValue() != 0 ? thawedEarly(shell, limit)
          : failed.getCause() instanceof IOException cause ? cause : new IOException(failed);
    } finally {
      stayedFrozen.cancel(true);
      ended.join(); // The work must not outlive this call, even if the caller is interrupted.
    }
  }

  private static boolean areFrozen(List<Freezer> freezers) throws IOException {
    for (var freezer : freezers) {
      if (!freezer.isFrozen()) {
        return false;
      }
    }
    return true;
  }

  private static IOException thawedEarly(Process shell, Duration limit) {
    release(shell);
    return new IOException(shell.exitValue() == TIMED_OUT
        ? "the pods were resumed after " + GoDuration.format(limit) + ", before the backup's last pass had finished;"
            + " raise the agent's --volume-pause-limit or their annotation " + Pause.LIMIT_ANNOTATION
            + ", or back up when they" + " write less"
        : "another process resumed the pods during the backup's last pass; try again");
  }

  private static void release(Process shell) {
    try {
      shell.getOutputStream().close();
    } catch (IOException _) {
      // It has exited already.
    }
    shell.onExit().join();
  }
}

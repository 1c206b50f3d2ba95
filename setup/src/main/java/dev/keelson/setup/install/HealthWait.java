package dev.keelson.setup.install;

import dev.keelson.base.worker.Wait;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code keelson await-healthy SINCE PROGRAM...}: fails unless this machine soon passes the checks that end {@code
 * keelson init}. The {@code lib/upgrade.sh} of other releases calls it, so its arguments must not change.
 */
@Command(name = HealthWait.NAME)
public final class HealthWait implements Callable<Integer> {
  public static final String NAME = "await-healthy";

  /** Short, because the script checks for a crash loop between two calls. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration POLL = Duration.ofMillis(500);

  @Parameters(index = "0", paramLabel = "SINCE", description = "Time of the restart, in seconds since 1970.")
  private long since;

  @Parameters(index = "1..*", arity = "1..*", paramLabel = "PROGRAM", description = "server or agent.")
  private List<String> programs = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    var config = MachineConfig.read(MachineLayout.SYSTEM);
    var reason = new AtomicReference<>("");
    try (var cluster = new ApiCluster()) {
      boolean healthy = Wait.atMost(TIMEOUT).every(POLL).until(() -> {
        var pending = pending(cluster, config);
        pending.ifPresent(reason::set);
        return pending.isEmpty();
      });
      if (!healthy) {
        throw new IOException(reason.get());
      }
    }
    return 0;
  }

  private Optional<String> pending(Cluster cluster, MachineConfig config) throws IOException {
    var files = MachineFiles.of(MachineLayout.SYSTEM, config);
    if (config.isWitness()) {
      return cluster.witnessPending(files);
    }
    var server = programs.contains(Program.SERVER.command()) ? cluster.serverPending(files) : Optional.<String>empty();
    if (server.isPresent() || !programs.contains(Program.AGENT.command())) {
      return server;
    }
    var name = files.joinedName().orElseThrow(() -> new IOException("the node has no certificate"));
    return cluster.nodePending(files, name, Instant.ofEpochSecond(since))
        .filter(reason -> !reason.equals(Readiness.NO_POD_NETWORK));
  }
}

package dev.keelson.bench.campaign;

import dev.keelson.bench.campaign.judge.Judge;
import dev.keelson.bench.campaign.record.RecordFiles;
import dev.keelson.bench.campaign.record.Records.Census;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Runs the probes, API writers and process census that record a campaign from outside the machines. The main thread
 * calls it, and each observer has its own thread or process.
 */
final class Observers implements AutoCloseable {
  private static final long WRITE_PAUSE = 2_000;

  private final Machines machines;
  private final RecordFiles files;
  private final Tasks tasks = new Tasks();
  private final List<Process> probes = new CopyOnWriteArrayList<>();

  Observers(Machines machines, RecordFiles files) {
    this.machines = machines;
    this.files = files;
  }

  /** Also writes to each server directly, to check that a partitioned server acknowledges nothing. */
  void start(ApiWriter writer, List<Integer> servers) throws IOException, InterruptedException {
    machines.control("run", "hub", "sh", "-ec", """
        ip link add %s type veth peer name listener
        ip link set %1$s master bridge up
        echo 8 >/proc/sys/net/ipv4/conf/listener/arp_ignore
        ip link set listener up""".formatted(Filters.OBSERVER));
    probe("holders", RecordFiles.HOLDERS, "listener", Judge.ADDRESSES);
    probe("ask", RecordFiles.REQUESTS, "outside",
        List.of("spread=tcp:10.0.0.200", "spread-kept=kept:10.0.0.200", "single=tcp:10.0.0.201"));
    tasks.repeat(Judge.CENSUS_MILLIS, this::takeCensus);
    tasks.repeat(WRITE_PAUSE, () -> writer.write("10.0.0.100"));
    servers.forEach(server -> tasks.repeat(WRITE_PAUSE, () -> writer.write("10.0.0." + server)));
  }

  Census takeCensus() {
    var census = new Processes(machines).count();
    files.append(RecordFiles.CENSUS, census.line());
    return census;
  }

  void repeat(long pauseMillis, Action action) {
    tasks.repeat(pauseMillis, action);
  }

  void checkHealth() throws IOException, InterruptedException {
    tasks.checkHealth();
    for (var probe : probes) {
      if (!probe.isAlive()) {
        throw new IOException("an outside client exited with " + probe.exitValue());
      }
    }
  }

  private void probe(String mode, String log, String name, List<String> targets) throws IOException {
    var command = new ArrayList<>(machines.outsideCommand(
        machines.share().resolve("bin/probe").toString(), mode, files.directory().resolve(log).toString(), name));
    command.addAll(targets);
    probes.add(new ProcessBuilder(command).inheritIO().start());
  }

  @Override
  public void close() {
    tasks.close();
    probes.forEach(probe -> probe.destroyForcibly().onExit().join());
  }
}

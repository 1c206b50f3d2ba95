package dev.keelson.bench.load;

import dev.keelson.bench.measure.CountedLoad;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.peer.Programs;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A workload of etcd's own load program, tools/benchmark.
 *
 * @param command the program, its subcommand and its arguments
 * @param requestsPerRun the requests in each run of the program, if the workload is limited by time
 */
record BenchmarkLoad(String name, String title, int clients, List<String> command, int requestsPerRun)
    implements CountedLoad {
  /** The program waits for an unavailable member without a limit. */
  private static final List<String> TIME_LIMIT = List.of("timeout", "--foreground", "--verbose", "120");

  /** The output begins with gRPC's log of every connection. */
  private static final int ERROR_CHARACTERS_MAX = 500;

  @Override
  public Outcome send(Target target, int requests) throws InterruptedException {
    return measure(target, requests, Duration.ZERO);
  }

  @Override
  public Outcome run(Target target, Window window) throws InterruptedException {
    if (window.warmUp().isPositive()) {
      var warmUp = measure(target, requestsPerRun, window.warmUp());
      if (warmUp.errors() > 0) {
        return warmUp;
      }
    }
    return measure(target, requestsPerRun, window.measured());
  }

  /** Runs the program at least once. The latencies are those of the last run. */
  private Outcome measure(Target target, int requests, Duration atLeast) throws InterruptedException {
    var before = target.usage().get();
    long began = target.time().monotonicNanos();
    var runs = new ArrayList<BenchmarkOutput>();
    try {
      do {
        runs.add(BenchmarkOutput.parse(Programs.run(commandLine(target, requests))));
      } while (target.time().monotonicNanos() - began < atLeast.toNanos());
    } catch (IOException failure) {
      var text = failure.toString();
      return new Outcome(0, 0, 0, 0, 0, 0, 0, 1, text.substring(Math.max(0, text.length() - ERROR_CHARACTERS_MAX)));
    }
    var after = target.usage().get();
    return new Outcome((long) requests * runs.size(), runs.stream().mapToDouble(BenchmarkOutput::seconds).sum(),
        runs.getLast().p50Micros(), runs.getLast().p99Micros(), after.cpuNanos() - before.cpuNanos(),
        Math.max(0, after.compilerNanos() - before.compilerNanos()), after.pssBytesMax(), 0, "");
  }

  private List<String> commandLine(Target target, int requests) {
    var scheme = target.tls().isPresent() ? "https://" : "http://";
    var endpoints = target.endpoints().stream()
        .map(endpoint -> scheme + endpoint.getAddress().getHostAddress() + ":" + endpoint.getPort()).toList();
    var line = new ArrayList<>(TIME_LIMIT);
    line.addAll(command);
    line.addAll(List.of(
        "--precise", "--total=" + requests, "--clients=" + clients, "--endpoints=" + String.join(",", endpoints)));
    if (clients == 1) {
      // Otherwise the election would decide whether each request is forwarded.
      line.add("--target-leader");
    } else {
      // About ten clients on a connection, and the same number of connections to each member.
      line.add("--conns=" + Math.ceilDiv(clients, 10 * endpoints.size()) * endpoints.size());
    }
    target.tls().ifPresent(files -> line.addAll(
        List.of("--cacert=" + files.authority(), "--cert=" + files.certificate(), "--key=" + files.key())));
    return line;
  }
}

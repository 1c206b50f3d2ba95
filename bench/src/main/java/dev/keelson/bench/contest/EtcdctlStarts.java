package dev.keelson.bench.contest;

import dev.keelson.bench.peer.Programs;
import dev.keelson.bench.report.Comparison;
import dev.keelson.bench.wire.SilentServer;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Measures the time from etcdctl's start to its first request and output. Both sides use the same servers. */
public record EtcdctlStarts(Contest contest, List<Boolean> tlsModes) {
  private static final int RUNS_PER_ROUND = 2;
  private static final Set<String> ON_THE_PAGE = Set.of("get", "lock", "watch", "endpoint status");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /**
   * @param line the arguments, in which %d is a new number for each run, so that no run waits for the lock of another
   * @param output how the first line begins
   */
  private record Command(String name, String line, String output) {}

  private static final List<Command> COMMANDS = List.of(
      new Command("get", "get key", "key"),
      new Command("put", "put other value", "OK"),
      new Command("lock", "lock lock-%d", "lock-"),
      new Command("elect", "elect election-%d proposal", "election-"),
      new Command("watch", "watch --rev=1 key", "PUT"),
      new Command("user list", "user list", "alice"),
      // Keelson's etcdctl connects in Java for this one.
      new Command("endpoint status", "endpoint status --cluster", "http"));

  public void run() throws IOException, InterruptedException {
    var requests = new Comparison(contest.ours().name(), contest.theirs().name(), _ -> { });
    var outputs = new Comparison(contest.ours().name(), contest.theirs().name(), _ -> { });
    int runs = contest.plan().rounds() * RUNS_PER_ROUND;
    for (boolean tls : tlsModes) {
      try (var member = contest.start(contest.theirs(), 1, tls); var server = new SilentServer(member.target().tls())) {
        Programs.run(member.etcdctl(contest.theirs().etcdctl(), "put", "key", "value"));
        Programs.run(member.etcdctl(contest.theirs().etcdctl(), "user", "add", "alice:secret"));
        for (var command : COMMANDS) {
          var title = "`%s`%s, ms".formatted(command.name(), Contest.suffix(tls));
          contest.progress("etcdctl " + command.name() + Contest.suffix(tls));
          for (int run = 0; run < 2 * runs; run++) {
            var side = contest.sides().get(run % 2);
            var words = command.line().replace("%d", Integer.toString(run)).split(" ", -1);
            requests.addDetail(side.name(), title,
                millisToRequest(member.etcdctlAt(server.url(), side.etcdctl(), words), server));
            double millis = millisToOutput(member.etcdctl(side.etcdctl(), words), command.output());
            if (ON_THE_PAGE.contains(command.name())) {
              outputs.add(side.name(), title, millis);
            } else {
              outputs.addDetail(side.name(), title, millis);
            }
          }
        }
      }
    }
    contest.print("etcdctl: first request",
        "From the start until a server in the benchmark has the first request. Median of %d runs.".formatted(runs),
        requests);
    contest.print("etcdctl",
        "From the start to the first line of output, against one member of %s. Median of %d runs."
            .formatted(contest.theirs().name(), runs), outputs);
  }

  private double millisToRequest(List<String> command, SilentServer server) throws IOException, InterruptedException {
    long began = contest.time().monotonicNanos();
    var process = new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
    try {
      if (!server.awaitRequest(TIMEOUT)) {
        throw new IOException(String.join(" ", command) + " sent no request");
      }
      return contest.time().secondsSince(began) * 1e3;
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private double millisToOutput(List<String> command, String expected) throws IOException, InterruptedException {
    long began = contest.time().monotonicNanos();
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    CompletableFuture.delayedExecutor(TIMEOUT.toSeconds(), TimeUnit.SECONDS).execute(process::destroyForcibly);
    try (var output = process.inputReader()) {
      var first = output.readLine();
      double millis = contest.time().secondsSince(began) * 1e3;
      if (first == null || !first.startsWith(expected)) {
        throw new IOException(String.join(" ", command) + " printed " + (first == null ? "nothing" : first));
      }
      return millis;
    } finally {
      process.destroy();
      process.waitFor();
    }
  }
}

package dev.keelson.bench.campaign;

import static dev.keelson.base.time.SystemTime.CLOCK;
import static java.util.Comparator.comparingLong;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.bench.campaign.Timeline.Active;
import dev.keelson.bench.campaign.judge.Limits;
import dev.keelson.bench.campaign.judge.StatusRule;
import dev.keelson.bench.campaign.record.RecordFiles;
import dev.keelson.bench.campaign.record.Records.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs {@code keelson status}, and records its results. Each run starts a JVM, so runs are kept to a minimum. */
record StatusChecks(Machines machines, Timeline timeline, RecordFiles files, Progress progress) {
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(45);
  private static final long PAUSE = 12_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  record Result(Status status, String leader) {}

  /** Checks on the machine with the fewest faults, if a fault has lasted long enough. */
  void checkLastingFaults(Limits limits) throws IOException, InterruptedException {
    var active = timeline.active();
    long before = CLOCK.millis() - limits.status() - 1_000;
    var machine = Machines.ALL.stream().filter(timeline::isUsable).min(comparingLong(it -> faultsOf(active, it)));
    if (machine.isPresent() && active.stream().anyMatch(it -> StatusRule.mustReport(it.fault().kind())
        && it.since() < before) && check(machine.get()).isPresent()) {
      Thread.sleep(PAUSE);
    }
  }

  private static long faultsOf(List<Active> active, int machine) {
    return active.stream().filter(it -> it.fault().machine() == machine || it.fault().peer() == machine).count();
  }

  /** Returns empty if the command failed, for example because its machine lost power. */
  Optional<Result> check(int machine) throws IOException, InterruptedException {
    long begin = CLOCK.millis();
    var ran = machines.tryRunOn(machine, COMMAND_TIMEOUT, "keelson status --output=json");
    if (!List.of(0, 3, 4).contains(ran.exit())) {
      progress.log("  status on m%d failed with %d: %s".formatted(machine, ran.exit(), ran.err().strip()));
      return Optional.empty();
    }
    var report = JSON.readTree(ran.out());
    var problems = report.path("problems").valueStream().map(problem -> problem.asText().replace('\n', ' '))
        .collect(Collectors.joining(" "));
    // Scripts see only the exit code.
    var health = ran.succeeded() ? "healthy" : ran.exit() == 3 ? "degraded" : "down";
    var status = new Status(begin, CLOCK.millis(), machine, health, problems);
    files.append(RecordFiles.STATUS, status.line());
    progress.log("  status on m%d: %s %s".formatted(machine, health, problems));
    return Optional.of(new Result(status, report.path("leader").asText()));
  }
}

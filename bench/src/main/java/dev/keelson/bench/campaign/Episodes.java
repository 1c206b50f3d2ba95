package dev.keelson.bench.campaign;

import static dev.keelson.base.time.SystemTime.CLOCK;

import dev.keelson.bench.campaign.Timeline.Fault;
import dev.keelson.bench.campaign.judge.Judge;
import dev.keelson.bench.campaign.judge.Limits;
import dev.keelson.bench.campaign.judge.Recovery;
import dev.keelson.bench.campaign.plan.Episode;
import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.plan.Plan;
import dev.keelson.bench.campaign.plan.Role;
import dev.keelson.bench.campaign.record.App;
import dev.keelson.bench.campaign.record.RecordFiles;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.campaign.record.Records.Census;
import dev.keelson.bench.campaign.record.Records.Period;
import dev.keelson.bench.campaign.record.Records.Replica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * Plays the episodes of a plan on a cluster, and waits for its recovery after each. The main thread calls it, and each
 * step runs on a thread of its own.
 */
final class Episodes {
  private static final long START_TIMEOUT_MILLIS = 600_000;
  private static final long POLL_MILLIS = 1_000;
  private static final long STATUS_PAUSE = 3_000;

  /** How a wait for recovery ended. The leader is known only if the cluster has recovered. */
  private record Outcome(Census census, Optional<Integer> leader, List<String> obstacles) {}

  private final Plan plan;
  private final Limits limits;
  private final RecordFiles files;
  private final Progress progress;
  private final Observers observers;
  private final StatusChecks status;
  private final Faults faults;
  private final Operations operations;
  private final List<Integer> nodes;
  private int statusChecks;

  Episodes(Plan plan, Limits limits, Machines machines, Progress progress, Observers observers) {
    this.plan = plan;
    this.limits = limits;
    this.files = progress.files();
    this.progress = progress;
    this.observers = observers;
    var timeline = new Timeline(files, progress);
    status = new StatusChecks(machines, timeline, files, progress);
    faults = new Faults(machines, timeline);
    operations = new Operations(machines, timeline, progress);
    nodes = Records.nodes(plan.witness());
  }

  /** Stops after an episode from which the cluster does not recover. */
  void play() throws IOException, InterruptedException {
    var state = awaitRecovery(CLOCK.millis() + START_TIMEOUT_MILLIS);
    if (state.leader().isEmpty()) {
      throw new IOException("the cluster is not healthy before the first fault: " + state.obstacles());
    }
    if (limits.judgesProgress()) {
      observers.repeat(POLL_MILLIS, () -> status.checkLastingFaults(limits));
    }
    for (int i = 0; i < plan.episodes().size() && state.leader().isPresent(); i++) {
      var episode = plan.episodes().get(i);
      int first = machineWith(episode.role(), state);
      progress.log("episode %d of %d, %s (a is m%d; m%d leads; pods: %s)".formatted(i + 1, plan.episodes().size(),
          episode, first, state.leader().get(), placement(state.census())));
      long begin = CLOCK.millis();
      playSteps(episode, Stream.concat(Stream.of(first), Machines.ALL.stream().filter(it -> it != first)).toList());
      long healed = CLOCK.millis();
      state = awaitRecovery(healed + limits.recovery());
      files.append(RecordFiles.EPISODES, new Period(begin, healed, state.census().time()).line());
      progress.log(state.leader().isPresent() ? "  recovered" : "  not recovered: " + state.obstacles());
    }
  }

  private void playSteps(Episode episode, List<Integer> machineOrder) throws IOException, InterruptedException {
    var running = new CountDownLatch(
        (int) episode.steps().stream().filter(step -> step.kind().scope != Kind.Scope.OPERATION).count());
    try (var tasks = new Tasks()) {
      if (episode.steps().stream().anyMatch(step -> step.kind() == Kind.UPGRADE)) {
        tasks.start(() -> operations.play(new Fault(Kind.UPGRADE, 0, 0), running));
        operations.awaitInstallation();
      }
      long begin = CLOCK.millis();
      for (var step : episode.steps().stream().filter(it -> it.kind() != Kind.UPGRADE).toList()) {
        var numbers = new ArrayList<>(step.machines().chars().mapToObj(letter -> machineOrder.get(letter - 'a'))
            .toList());
        numbers.addAll(List.of(0, 0));
        var fault = new Fault(step.kind(), numbers.get(0), numbers.get(1));
        tasks.start(() -> {
          Timeline.sleepUntil(begin + step.start() * 1000L);
          if (step.kind().scope == Kind.Scope.OPERATION) {
            operations.play(fault, running);
            return;
          }
          try {
            faults.play(fault, step.seconds());
          } finally {
            running.countDown();
          }
        });
      }
      tasks.awaitAll();
    }
  }

  /** Checks the status last, on each machine in turn. Waits while a witness leads, since it soon hands over. */
  private Outcome awaitRecovery(long deadline) throws IOException, InterruptedException {
    while (true) {
      observers.checkHealth();
      boolean timedOut = CLOCK.millis() > deadline;
      var outcome = currentOutcome(Optional.empty());
      if (outcome.obstacles().isEmpty() || timedOut) {
        var result = status.check(Machines.ALL.get(statusChecks++ % Machines.ALL.size()));
        outcome = currentOutcome(result.filter(it -> it.status().isHealthy())
            .flatMap(it -> nodes.stream().filter(node -> it.leader().equals("m" + node)).findFirst()));
        if (outcome.leader().isPresent() || timedOut) {
          return outcome;
        }
        Thread.sleep(STATUS_PAUSE);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private Outcome currentOutcome(Optional<Integer> leader) {
    var census = observers.takeCensus();
    var obstacles = Recovery.openProblems(nodes, census, files.latestRequests());
    return new Outcome(census, leader.filter(_ -> obstacles.isEmpty()), obstacles);
  }

  private int machineWith(Role role, Outcome state) throws IOException {
    int leader = state.leader().orElseThrow();
    var found = switch (role) {
      case LEADER -> Stream.of(leader);
      case FOLLOWER -> nodes.stream().filter(node -> node != leader);
      case HOLDER -> files.latestHolders().reversed().stream()
          .filter(holders -> holders.address().equals(Judge.ADDRESSES.get(1))).flatMap(it -> it.machines().stream());
      case SINGLE -> machinesOf(App.SINGLE, state.census());
      case FENCED -> machinesOf(App.FENCED, state.census());
      case M1 -> Stream.of(1);
      case M2 -> Stream.of(2);
    };
    return found.findFirst().orElseThrow(() -> new IOException("no machine has the role " + role.keyword()));
  }

  private static Stream<Integer> machinesOf(App app, Census census) {
    return census.replicas().stream().filter(replica -> replica.app() == app).map(Replica::machine);
  }

  private static String placement(Census census) {
    return String.join(", ",
        Stream.of(App.values()).map(app -> app.keyword() + " " + machinesOf(app, census).toList()).toList());
  }
}

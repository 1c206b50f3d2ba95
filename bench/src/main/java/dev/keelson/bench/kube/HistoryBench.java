package dev.keelson.bench.kube;

import dev.keelson.base.time.Time;
import dev.keelson.bench.contest.JitWarmUp;
import dev.keelson.bench.kube.KubeBench.BenchSettings;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.peer.KubeCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Compares the create rates of a server with object history and one without. They take turns to cancel out drift. */
record HistoryBench(BenchSettings choice, Time time, Consumer<String> progress) {
  /** Odd, so that there is a median. */
  private static final int ROUNDS = 5;

  /** Lets the server that was measured last finish its background work. */
  private static final Duration PAUSE = Duration.ofSeconds(3);

  void run(Consumer<ReportRow> report) throws IOException, InterruptedException {
    try (var on = KubeCluster.start(choice.program(), 1, choice.under(), time);
        var off = KubeCluster.start(choice.program(), 1, choice.under(), time, "--history-retention=0")) {
      var with = new Side("with history", on, ApiLoads.prepare(on), new ArrayList<>());
      var without = new Side("without history", off, ApiLoads.prepare(off), new ArrayList<>());
      var sides = List.of(with, without);
      if (choice.settled()) {
        for (var side : sides) {
          new JitWarmUp(List.of(side.loads().createsAndDeletes()), time, progress)
              .run(side.title(), side.cluster().target());
        }
      }
      for (int round = 0; round < ROUNDS; round++) {
        for (var side : round % 2 == 0 ? sides : sides.reversed()) {
          time.pause(PAUSE);
          var outcome = side.loads().creates().run(side.cluster().target(), choice.window()).orFail(side.title());
          side.outcomes().add(outcome);
          progress.accept(String.join("  ", ReportRow.of(side.title(), outcome).cells()));
        }
      }
      sides.forEach(side -> report.accept(ReportRow.of("creates " + side.title() + ", median", side.median())));
      double cost = 1 - with.median().operationsPerSecond() / without.median().operationsPerSecond();
      report.accept(ReportRow.of("history: loss of the create rate", "%.1f %%".formatted(cost * 100)));
    }
  }

  private record Side(String title, KubeCluster cluster, ApiLoads loads, List<Outcome> outcomes) {
    Outcome median() {
      return outcomes.stream().sorted(Comparator.comparingDouble(Outcome::operationsPerSecond)).toList()
          .get(outcomes.size() / 2);
    }
  }
}

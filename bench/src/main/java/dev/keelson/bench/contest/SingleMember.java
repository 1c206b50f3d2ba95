package dev.keelson.bench.contest;

import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.report.Comparison;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** One member: its first start, and its size and restart with many keys of 256 bytes. */
public record SingleMember(Contest contest, int keys) {
  private static final Duration SETTLING = Duration.ofSeconds(3);

  public void run() throws IOException, InterruptedException {
    var figures = contest.ofStores();
    for (int round = 0; round < contest.plan().repeats(); round++) {
      for (var side : contest.sides(round)) {
        try (var cluster = contest.start(side, 1, false)) {
          figures.add(side.name(), "first start to ready, ms", cluster.awaitReady().toNanos() / 1e6);
        }
      }
    }
    for (var side : contest.sides()) {
      fill(side, figures);
    }
    contest.print("One member", "Lower is better.", figures, Map.of());
  }

  private void fill(Contestant side, Comparison figures) throws IOException, InterruptedException {
    var name = side.name();
    var title = "%,d keys: ".formatted(keys);
    try (var cluster = contest.start(side, 1, false)) {
      long began = contest.time().nanos();
      Workloads.fill(name, cluster.target(), 0, keys);
      figures.add(name, title + "time to write them, s", contest.time().secondsSince(began));
      contest.time().pause(SETTLING);
      figures.add(name, title + "RSS, MB", cluster.usage().rssBytesMax() / 1e6);
      figures.add(name, title + "disk, MB", cluster.diskBytes() / 1e6);
      figures.add(name, title + "`kill -9` to ready, ms", cluster.killAndRestart().toNanos() / 1e6);
      Workloads.count(name, cluster.target(), keys);
      figures.add(name, title + "RSS after a restart and a count, MB", cluster.usage().rssBytesMax() / 1e6);
    }
  }
}

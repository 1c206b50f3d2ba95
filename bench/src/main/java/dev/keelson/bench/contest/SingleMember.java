package dev.keelson.bench.contest;

import dev.keelson.bench.load.Dataset;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.Memory;
import dev.keelson.bench.report.Comparison;
import java.io.IOException;
import java.util.List;

/** Measures one member: its first start, and its size, restart and paging with many keys of 256 bytes. */
public record SingleMember(Contest contest, int keys) {
  public void run() throws IOException, InterruptedException {
    var results = contest.storeComparison();
    for (int round = 0; round < contest.plan().rounds(); round++) {
      for (var side : contest.sides(round)) {
        try (var cluster = contest.start(side, 1, false)) {
          results.add(side.name(), "first start to ready, ms", cluster.awaitReady().toNanos() / 1e6);
        }
      }
    }
    for (var side : contest.sides()) {
      fill(side, results);
    }
    contest.print("One member",
        "Lower is better. The keys are written once, 100 in a transaction, with random values.", results);
  }

  private void fill(Contestant side, Comparison results) throws IOException, InterruptedException {
    var name = side.name();
    var title = "%,d keys: ".formatted(keys);
    try (var cluster = contest.start(side, 1, false)) {
      contest.awaitQuiet(List.of(cluster));
      long began = contest.time().monotonicNanos();
      Dataset.fill(name, cluster.target(), 0, keys);
      results.add(name, title + "write, s", contest.time().secondsSince(began));
      contest.awaitQuiet(List.of(cluster));
      Memory.of(cluster.pids()).addTo(results, name, "%,d keys".formatted(keys));
      results.add(name, title + "disk, MB", cluster.diskBytes() / 1e6);
      results.add(name, title + "`kill -9` to ready, ms", cluster.killAndRestart().toNanos() / 1e6);
      Dataset.count(name, cluster.target(), keys);
      results.addDetail(name, title + "PSS after a restart and a count, MB", cluster.usage().pssBytesMax() / 1e6);
      contest.awaitQuiet(List.of(cluster));
      began = contest.time().monotonicNanos();
      Dataset.readInPages(name, cluster.target(), keys);
      results.add(name, title + "read in pages of %,d, s".formatted(Dataset.PAGE_KEYS),
          contest.time().secondsSince(began));
    }
  }
}

package dev.keelson.bench.contest;

import dev.keelson.bench.load.TimedPuts;
import dev.keelson.bench.report.Comparison;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Measures the latency of puts on new members that never get much load, as in most clusters. */
public record LightLoad(Contest contest, int minutes, boolean tls) {
  private static final int PUTS_PER_SECOND = 10;

  public void run() throws IOException, InterruptedException {
    var results = contest.storeComparison();
    int putsPerMinute = PUTS_PER_SECOND * (contest.plan().quick() ? 2 : 60);
    try (var ours = contest.start(contest.ours(), Contest.MEMBERS, tls);
        var theirs = contest.start(contest.theirs(), Contest.MEMBERS, tls);
        var ourPuts = new TimedPuts(ours.target());
        var theirPuts = new TimedPuts(theirs.target())) {
      for (int minute = 1; minute <= minutes; minute++) {
        alternate(List.of(ourPuts, theirPuts), putsPerMinute);
        add(results, contest.ours().name(), minute, ourPuts);
        add(results, contest.theirs().name(), minute, theirPuts);
      }
    }
    contest.print("Three lightly loaded members" + Contest.suffix(tls), """
        From its start, each cluster gets %d puts a second, to its members in turn. The clusters run at the same time,
        and their puts alternate. Lower is better.""".formatted(PUTS_PER_SECOND), results);
  }

  private void alternate(List<TimedPuts> sides, int putsEach) throws InterruptedException {
    var time = contest.time();
    long interval = Duration.ofSeconds(1).toNanos() / PUTS_PER_SECOND / sides.size();
    long due = time.monotonicNanos();
    for (int put = 0; put < putsEach; put++) {
      for (var side : sides) {
        side.send();
        due = Math.max(due + interval, time.monotonicNanos());
        time.pause(Duration.ofNanos(Math.max(0, due - time.monotonicNanos())));
      }
    }
  }

  private void add(Comparison results, String side, int minute, TimedPuts puts) {
    var nanos = puts.takeLatencies();
    for (int percentile : List.of(50, 99)) {
      var title = "minute %d: p%d, ms".formatted(minute, percentile);
      double millis = nanos.getValueAtPercentile(percentile) / 1e6;
      if (minute == 1 || minute == minutes) {
        results.add(side, title, millis);
      } else {
        results.addDetail(side, title, millis);
      }
    }
  }
}

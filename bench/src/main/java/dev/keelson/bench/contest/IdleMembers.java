package dev.keelson.bench.contest;

import dev.keelson.bench.measure.Window;
import dev.keelson.bench.peer.IdleUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Measures the resource usage of three members that have never had a client. */
public record IdleMembers(Contest contest, List<Boolean> tlsModes) {
  public void run() throws IOException, InterruptedException {
    var plan = contest.plan();
    var results = contest.storeComparison();
    for (boolean tls : tlsModes) {
      for (var side : contest.sides()) {
        try (var cluster = contest.start(side, Contest.MEMBERS, tls)) {
          contest.time().pause(plan.idle()); // a member begins to compile in advance only when it is idle
          contest.awaitQuiet(List.of(cluster));
          var rest = IdleUsage.measure(cluster.pids(), plan.under(), plan.rest(), contest.time());
          var suffix = Contest.suffix(tls);
          rest.memory().dividedBy(Contest.MEMBERS).addTo(results, side.name(), "idle member" + suffix);
          results.add(side.name(), "CPU of an idle member, % of a core" + suffix, rest.cpuPercent() / Contest.MEMBERS);
          rest.diskMegabytesPerHour().ifPresent(written -> results.add(
              side.name(), "disk writes of an idle member, MB per hour" + suffix, written / Contest.MEMBERS));
        }
      }
    }
    var noise = IdleUsage.measure(List.of(), plan.under(), new Window(Duration.ZERO, plan.rest().warmUp()),
        contest.time()).diskMegabytesPerHour();
    contest.print("Idle members", """
        The mean of three members, from %d s after their compilers have finished, for %d s; memory is read at the end.
        %s""".formatted(plan.rest().warmUp().toSeconds(), plan.rest().measured().toSeconds(), noise.isPresent()
        ? "Disk writes are the block device's. Without members it wrote %,.1f MB per hour."
            .formatted(noise.getAsDouble())
        : "Disk writes are unknown, because the data is not on a block device."),
        results);
  }
}

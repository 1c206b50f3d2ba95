package dev.keelson.bench.contest;

import dev.keelson.bench.measure.Time;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.report.Comparison;
import dev.keelson.bench.report.Goal;
import dev.keelson.bench.report.Report;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** What all parts of a comparison share. The sides take turns, so that changes of the machine's speed affect both. */
public record Contest(Contestant ours, Contestant theirs, Plan plan, Time time, Report report) {
  static final int MEMBERS = 3;

  public List<Contestant> sides() {
    return List.of(ours, theirs);
  }

  /** A B, then B A: a steady drift favours neither side. */
  public List<Contestant> sides(int round) {
    return round % 2 == 0 ? sides() : sides().reversed();
  }

  public Comparison ofStores() {
    return new Comparison(ours.name(), theirs.name(), report.progress());
  }

  public Comparison ofControlPlanes() {
    return new Comparison(ours.serverName(), theirs.serverName(), report.progress());
  }

  /** Targets apply to comparisons with etcd and Kubernetes, not with another Keelson. */
  public void print(String heading, String method, Comparison figures, Map<String, Goal> goals) {
    report.table(heading, method, figures.table(theirs.isKeelson() ? Map.of() : goals));
  }

  public void progress(String line) {
    report.progress().accept(line);
  }

  Cluster start(Contestant side, int size, boolean tls, String... flags) throws IOException, InterruptedException {
    return Cluster.start(side.store(), size, plan.under(), time, Cluster.Arguments.of(tls, flags));
  }

  /** For titles. */
  static String suffix(boolean tls) {
    return tls ? ", TLS" : "";
  }
}

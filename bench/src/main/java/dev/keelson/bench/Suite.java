package dev.keelson.bench;

import dev.keelson.bench.contest.ColdPuts;
import dev.keelson.bench.contest.Contest;
import dev.keelson.bench.contest.EtcdctlStarts;
import dev.keelson.bench.contest.IdleMembers;
import dev.keelson.bench.contest.LeaderFailover;
import dev.keelson.bench.contest.SingleMember;
import dev.keelson.bench.contest.WarmStores;
import dev.keelson.bench.kube.Rollouts;
import dev.keelson.bench.kube.Takeover;
import dev.keelson.bench.kube.UpstreamCreates;
import dev.keelson.bench.load.Workloads;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * {@code ./dev bench} without a command: the comparison with etcd and Kubernetes, or with another Keelson.
 *
 * @param chosen names of parts and of workloads
 * @param tlsModes whether the store is measured without TLS (false) and with it (true)
 */
record Suite(Contest contest, Set<String> chosen, List<Boolean> tlsModes, Optional<Peer> apiserver,
    SingleMember single, Rollouts rollouts) {
  static final List<String> PARTS =
      List.of("cold", "idle", "pods", "failover", "takeover", "etcdctl", "warm", "apiserver", "single");

  /** The workloads that also run with TLS. */
  private static final Set<String> WITH_TLS = Set.of("put-1", "put-100", "put-1000", "get");

  private interface Part {
    void run() throws IOException, InterruptedException;
  }

  /** Returns the parts that failed; the others run regardless. */
  List<String> run() throws IOException, InterruptedException {
    contest.report().document().accept("Measured on %d cores, which servers and load generator share, with data on %s."
        .formatted(Runtime.getRuntime().availableProcessors(), Files.getFileStore(contest.plan().under()).type()));
    var failed = new ArrayList<String>();
    long began = contest.time().nanos();
    for (var part : parts().entrySet()) {
      contest.progress("== %s (after %.1f minutes)".formatted(part.getKey(), contest.time().secondsSince(began) / 60));
      try {
        part.getValue().run();
      } catch (IOException | RuntimeException failure) {
        contest.progress("bench: " + part.getKey() + " failed: " + failure);
        failed.add(part.getKey());
      }
    }
    contest.progress("== done after %.1f minutes".formatted(contest.time().secondsSince(began) / 60));
    return failed;
  }

  /** The short ones and those without TLS first. */
  private Map<String, Part> parts() {
    var parts = new LinkedHashMap<String, Part>();
    parts.put("cold", new ColdPuts(contest, tlsModes.getFirst())::run);
    parts.put("idle", new IdleMembers(contest, tlsModes)::run);
    parts.put("pods", rollouts::run);
    parts.put("failover", new LeaderFailover(contest)::run);
    parts.put("takeover", new Takeover(contest)::run);
    parts.put("etcdctl", new EtcdctlStarts(contest, tlsModes)::run);
    parts.put("single", single::run);
    parts.keySet().retainAll(chosen);
    var plain = tlsModes.contains(false) ? workloads(false) : List.<Workload>of();
    if (!plain.isEmpty() || chosen.contains("apiserver")) {
      parts.put("warm", () -> warm(plain));
    }
    if (tlsModes.size() > 1 && chosen.contains("cold")) {
      parts.put("cold with TLS", new ColdPuts(contest, true)::run);
    }
    if (tlsModes.contains(true) && !workloads(true).isEmpty()) {
      parts.put("warm with TLS", this::warmWithTls);
    }
    return parts;
  }

  private List<Workload> workloads(boolean tls) {
    return Workloads.all().stream().filter(workload -> chosen.contains("warm") || chosen.contains(workload.name()))
        .filter(workload -> !tls || WITH_TLS.contains(workload.name())).toList();
  }

  private void warm(List<Workload> workloads) throws IOException, InterruptedException {
    try (var stores = new WarmStores(contest, false)) {
      if (!workloads.isEmpty()) {
        stores.measure(workloads);
      }
      if (chosen.contains("apiserver") && apiserver.isPresent()) {
        var warmUp = contest.plan().warmUp().dividedBy(workloads.isEmpty() ? 1 : 4);
        new UpstreamCreates(contest, apiserver.get()).run(stores, warmUp);
      } else if (chosen.contains("apiserver")) {
        contest.progress("skipping apiserver: it needs --kubernetes=DIRECTORY");
      }
    }
  }

  private void warmWithTls() throws IOException, InterruptedException {
    try (var stores = new WarmStores(contest, true)) {
      stores.measure(workloads(true));
    }
  }
}

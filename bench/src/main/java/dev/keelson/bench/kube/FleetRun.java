package dev.keelson.bench.kube;

import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Wait;
import dev.keelson.bench.kube.FleetWorkload.Application;
import dev.keelson.bench.peer.ControlPlane;
import dev.keelson.bench.peer.KubeCluster;
import dev.keelson.bench.peer.Memory;
import dev.keelson.bench.peer.Pauses;
import dev.keelson.bench.peer.ProcReading;
import dev.keelson.bench.peer.Programs;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** Runs the phases of {@link FleetBench} that have pods, on one control plane. Only the main thread calls it. */
final class FleetRun implements AutoCloseable {
  static final int REPLACED_MAX = 6_000;
  /** Enough to keep the server busy, without a backlog that only takes memory. */
  private static final int PENDING_MAX = 1_000;
  /** A single client would be throttled as a flood. The number is prime, so each gets every kind of request. */
  private static final int CLIENTS = 23;
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration SETTLING = Duration.ofSeconds(10);
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(10);
  private static final Duration BETWEEN_PROBES = Duration.ofMillis(100);
  private static final Application AFTER_RESTART = new Application("restarted", "app", 100, true, true);

  private final FleetBench plan;
  private final ControlPlane plane;
  private final ObjDoubleConsumer<String> results;
  private final Time time;
  private final List<HttpsTransport> clients;
  private final PodCounter census;
  private final NodeWatches watches;
  private final AgentWatches agents;
  private int creations;
  private int created;
  private long privateBytesMax;

  FleetRun(FleetBench plan, ControlPlane plane, ObjDoubleConsumer<String> results) throws IOException {
    this.plan = plan;
    this.plane = plane;
    this.results = results;
    this.time = plan.time();
    var config = Kubeconfig.read(plane.kubeconfig(0));
    this.clients = IntStream.range(0, CLIENTS).mapToObj(i -> new HttpsTransport(config, "bench-" + i)).toList();
    this.census = new PodCounter(time, plan.progress());
    this.watches = new NodeWatches(config, plan.nodes(), census::changed);
    this.agents = new AgentWatches(config, plan.progress());
  }

  void measure() throws IOException, InterruptedException {
    var pauses = plane instanceof KubeCluster keelson ? Optional.of(Pauses.record(keelson.members()))
        : Optional.<Pauses>empty();
    fill();
    time.pause(SETTLING);
    replace();
    if (pauses.isPresent()) {
      results.accept("longest pause, s", pauses.get().longest().toNanos() / 1e9);
    }
    listAsTable();
    results.accept("highest private MB", peakMemory() / 1e6);
    restart();
  }

  private void fill() throws IOException, InterruptedException {
    long cpu = ProcReading.cpuNanosOf(plane.pids(0));
    long began = time.monotonicNanos();
    int pods = rollOut(FleetWorkload.of(plan.pods()));
    results.accept("rollout: pods", pods);
    results.accept("rollout: pods per second", pods / time.secondsSince(began));
    results.accept("rollout: CPU for a pod, ms", (ProcReading.cpuNanosOf(plane.pids(0)) - cpu) / 1e6 / pods);
  }

  /** Creates the applications for as long as the plan allows, and returns the number of their pods once they run. */
  int rollOut(List<Application> applications) throws IOException, InterruptedException {
    int before = created;
    long began = time.monotonicNanos();
    long reported = began;
    var pending = new ArrayDeque<CompletableFuture<Void>>();
    for (var application : applications) {
      if (time.secondsSince(began) > plan.rolloutMax().toSeconds()) {
        break;
      }
      census.awaitAtLeast(created - PENDING_MAX, STEP_TIMEOUT);
      pending.add(create(application));
      // A namespace's first application creates the namespace, so the others wait for it.
      while (pending.size() >= (application.isFirst() ? 1 : CLIENTS)) {
        await(pending.remove());
      }
      if (time.secondsSince(reported) > BETWEEN_REPORTS.toSeconds()) {
        reported = time.monotonicNanos();
        plan.progress().accept(
            "  %.0f s: %s, up to %,d MB".formatted(time.secondsSince(began), census.count(), peakMemory() / 1_000_000));
      }
    }
    for (var creation : pending) {
      await(creation);
    }
    census.await(created, STEP_TIMEOUT);
    return created - before;
  }

  private CompletableFuture<Void> create(Application application) {
    created += application.pods();
    var client = new RestClient(clients.get(creations++ % CLIENTS));
    return CompletableFuture.runAsync(() -> application.create(client), Thread::startVirtualThread);
  }

  private static void await(CompletableFuture<Void> creation) throws IOException, InterruptedException {
    try {
      creation.get();
    } catch (ExecutionException failed) {
      throw new IOException("failed to create an application: " + failed.getCause(), failed);
    }
  }

  private long peakMemory() throws IOException {
    privateBytesMax = Math.max(privateBytesMax, Memory.of(plane.pids(0)).privateBytes());
    return privateBytesMax;
  }

  private void replace() throws IOException, InterruptedException {
    var pods = new ArrayList<>(census.keys());
    Collections.shuffle(pods, new Random(0));
    int replaced = Math.min(REPLACED_MAX, pods.size() / 2);
    plan.progress().accept("replacing %,d pods".formatted(replaced));
    var starts = census.timeStarts();
    long cpu = ProcReading.cpuNanosOf(plane.pids(0));
    long began = time.monotonicNanos();
    long received = agents.bytesPerAgent();
    var churn = new Churn(clients, time);
    churn.run(pods.subList(0, replaced), pods.subList(replaced, pods.size()));
    results.accept("replacing: % of a core",
        (ProcReading.cpuNanosOf(plane.pids(0)) - cpu) / 1e7 / time.secondsSince(began));
    results.accept("replacing: kB per second to an agent",
        (agents.bytesPerAgent() - received) / 1e3 / time.secondsSince(began));
    results.accept("replacing: failed requests", churn.failures.values().stream().mapToInt(count -> count).sum());
    churn.failures.forEach((cause, count) -> plan.progress().accept("  %,d times %s".formatted(count, cause)));
    addPercentile("writes", churn.writes);
    addPercentile("gets", churn.gets);
    addPercentile("lists of a namespace", churn.lists);
    census.await(created, STEP_TIMEOUT);
    // A pod's start does not show a ReplicaSet that was late in creating it.
    results.accept("replacing: pods per second", starts.getTotalCount() / time.secondsSince(began));
    addPercentile("pod starts", starts);
  }

  private void listAsTable() throws IOException, InterruptedException {
    long began = time.monotonicNanos();
    var config = plane.kubeconfig(0);
    long rows = Programs.run(List.of("kubectl", "--kubeconfig=" + config, "--cache-dir=" + config + ".cache",
        "get", "pods", "-A", "--chunk-size=0", "--no-headers")).lines().count();
    if (rows < created) {
      throw new IOException("kubectl has listed %,d of %,d pods".formatted(rows, created));
    }
    results.accept("`kubectl get pods -A` without paging, s", time.secondsSince(began));
  }

  private void addPercentile(String what, Histogram nanos) {
    results.accept("replacing: p99 of " + what + ", s", nanos.getValueAtPercentile(99) / 1e9);
  }

  private void restart() throws IOException, InterruptedException {
    long began = time.monotonicNanos();
    plane.restart(0);
    results.accept("restart to an open port, s", time.secondsSince(began));
    Readyz.await(clients.getFirst(), STEP_TIMEOUT, time);
    results.accept("restart to ready, s", time.secondsSince(began));
    created += AFTER_RESTART.pods();
    // A restarted server is busy with all nodes at once.
    var _ = Wait.atMost(STEP_TIMEOUT).every(BETWEEN_PROBES).on(time)
        .retrying(failed -> failed instanceof Refusal || failed instanceof Unreachable,
            () -> AFTER_RESTART.create(new RestClient(clients.getFirst())));
    census.await(created, STEP_TIMEOUT);
    results.accept("restart to " + AFTER_RESTART.pods() + " new pods Running, s", time.secondsSince(began));
    results.accept("after the restart: private MB", Memory.of(plane.pids(0)).privateBytes() / 1e6);
  }

  @Override
  public void close() {
    agents.close();
    watches.close();
    clients.forEach(HttpsTransport::close);
  }
}

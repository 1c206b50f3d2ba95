package dev.keelson.orchestrator.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.Informer;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.node.Resources;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scheduler against a real API server. */
final class LiveSchedulerTest {
  private static final int STEPS = 120;

  @TempDir
  private Path directory;

  @Test
  void a_pod_finds_a_node_and_people_hear_of_it() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      cluster.startScheduler(1);
      cluster.node("n1", "cpu: 2, memory: 4Gi, pods: 10");
      cluster.pod("p", "cpu: 1", "");

      cluster.await("p on n1", () -> cluster.nodeOf("p").equals("n1"));
      cluster.await("event", () -> cluster.hasEvent("p", "Scheduled", "Successfully assigned default/p to n1"));
      assertEquals("True : ", cluster.condition("p"));
      cluster.await("counted", () -> cluster.figures().contains(
          "scheduler_schedule_attempts_total{profile=\"default-scheduler\",result=\"scheduled\"} 1"));
      cluster.await("timed", () -> cluster.figures().contains(
          "scheduler_pod_scheduling_sli_duration_seconds_count{attempts=\"1\"} 1"));
      assertTrue(cluster.figures().contains("scheduler_scheduling_algorithm_duration_seconds_count 1"));
      cluster.await("nobody waits", () -> cluster.figures().contains("scheduler_pending_pods{queue=\"active\"} 0"));
    }
  }

  @Test
  void an_attempt_counts_also_when_the_watch_tells_of_it_before_the_answer() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      var seen = new CompletableFuture<Void>();
      // The answer to the binding of p is held back until the scheduler has heard of what came after it.
      cluster.startScheduler(1, (about, _, _, _) -> {
        if (Metadata.name(about).equals("p")) {
          seen.join();
        }
      });
      cluster.node("n1", "cpu: 2, memory: 4Gi, pods: 10");
      cluster.pod("p", "cpu: 1", "");
      cluster.await("p on n1", () -> cluster.nodeOf("p").equals("n1"));
      cluster.pod("q", "cpu: 1", "");
      cluster.await("q on n1", () -> cluster.nodeOf("q").equals("n1"));
      seen.complete(null);

      cluster.await("both counted", () -> cluster.figures().contains(
          "scheduler_schedule_attempts_total{profile=\"default-scheduler\",result=\"scheduled\"} 2"));
    }
  }

  @Test
  void who_finds_none_is_told_why_and_goes_when_it_can() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      cluster.startScheduler(1);
      cluster.pod("p", "cpu: 1", "");
      cluster.await("said", () -> cluster.condition("p").equals(
          "False Unschedulable: no nodes available to schedule pods"));
      cluster.node("n1", "cpu: 500m, memory: 4Gi, pods: 10");
      var message = "0/1 nodes are available: 1 Insufficient cpu. preemption: 0/1 nodes are available: "
          + "1 No preemption victims found for incoming pod.";
      cluster.admin().patch(ResourceTypes.PODS, new ObjectKey("default", "p"),
          Patch.merge(Yaml.node("{metadata: {labels: {touched: 'yes'}}}")));
      cluster.await("said again", () -> cluster.condition("p").equals("False Unschedulable: " + message));
      cluster.await("event", () -> cluster.hasEvent("p", "FailedScheduling", message));
      assertEquals(1, cluster.pod("p").at("/status/conditions/0/observedGeneration").asLong());
      cluster.node("n2", "cpu: 2, memory: 4Gi, pods: 10");

      cluster.await("p on n2", () -> cluster.nodeOf("p").equals("n2"));
    }
  }

  @Test
  void who_hears_of_a_failure_can_read_why_in_the_pod() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      var read = new ConcurrentLinkedQueue<String>();
      cluster.startScheduler(1, (_, _, _, _) -> read.add(cluster.condition("p")));
      cluster.pod("p", "cpu: 1", "");
      cluster.await("event", () -> cluster.hasEvent("p", "FailedScheduling", "no nodes available"));
      assertEquals("False Unschedulable: no nodes available to schedule pods", read.peek());
    }
  }

  @Test
  void a_gate_keeps_a_pod_until_it_is_opened() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      cluster.startScheduler(1);
      cluster.node("n1", "cpu: 2, memory: 4Gi, pods: 10");
      cluster.pod("gated", "cpu: 1", "schedulingGates: [{name: example.com/wait}]");
      cluster.pod("later", "cpu: 1", "");
      cluster.await("later is placed", () -> !cluster.nodeOf("later").isEmpty());
      assertEquals("", cluster.nodeOf("gated"));
      cluster.admin().patch(ResourceTypes.PODS, new ObjectKey("default", "gated"),
          Patch.merge(Yaml.node("{spec: {schedulingGates: null}}")));

      cluster.await("gated is placed", () -> !cluster.nodeOf("gated").isEmpty());
    }
  }

  /** Volumes that are on one node each; whoever comes first has the choice, and nobody shares. */
  @Test
  void claims_that_wait_for_their_pod_get_a_volume_of_its_node() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      cluster.startScheduler(1);
      cluster.startBinder();
      cluster.admin().create(ResourceTypes.STORAGE_CLASSES, "", Yaml.object("{metadata: {name: local},"
          + " provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}"));
      for (var name : List.of("1", "2", "3")) {
        cluster.node("n" + name, "cpu: 2, memory: 4Gi, pods: 10");
        cluster.admin().create(ResourceTypes.PERSISTENT_VOLUMES, "", Yaml.object("""
            metadata: {name: v%s}
            spec:
              {storageClassName: local, capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], local: {path: /v},
               nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
               {key: kubernetes.io/hostname, operator: In, values: [n%s]}]}]}}}
            """.formatted(name, name)));
        cluster.admin().create(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "default", Yaml.object("""
            metadata: {name: c%s}
            spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """.formatted(name)));
        cluster.pod("p" + name, "cpu: 1", "volumes: [{name: v, persistentVolumeClaim: {claimName: c" + name + "}}]");
      }
      for (var name : List.of("1", "2", "3")) {
        cluster.await(name + " is placed", () -> !cluster.nodeOf("p" + name).isEmpty());
        var claim = cluster.admin().get(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, new ObjectKey("default", "c" + name));
        assertEquals("Bound", claim.at("/status/phase").asText());
        assertEquals(cluster.nodeOf("p" + name).replace('n', 'v'), claim.at("/spec/volumeName").asText());
      }
    }
  }

  @Test
  void the_lesser_goes_for_the_greater() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      cluster.admin().create(ResourceTypes.PRIORITY_CLASSES, "",
          Yaml.object("{metadata: {name: high}, value: 1000}"));
      cluster.startScheduler(1);
      cluster.node("n1", "cpu: 2, memory: 4Gi, pods: 10");
      cluster.pod("low", "cpu: 2", "");
      cluster.await("low is placed", () -> !cluster.nodeOf("low").isEmpty());
      cluster.pod("high", "cpu: 2", "priorityClassName: high");

      cluster.await("high is placed", () -> cluster.nodeOf("high").equals("n1"));
      assertEquals(List.of("high"), cluster.pods().stream().map(Metadata::name).toList());
      cluster.await("event", () -> cluster.hasEvent("low", "Preempted", "Preempted by pod "));
    }
  }

  @Seeds(3)
  void whatever_comes_and_goes_nothing_is_overcommitted_or_moved_and_all_that_fits_is_placed(long seed)
      throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      var moved = new ConcurrentLinkedQueue<String>();
      var watcher = watchMoves(cluster, moved);
      disturb(cluster, seed);
      cluster.await("all that fits is placed", () -> isSettled(cluster));
      watcher.close();

      assertEquals(List.of(), List.copyOf(moved));
      cluster.nodes().forEach(node -> assertHolds(node));
    }
  }

  /** As when an election went wrong: they may disagree, but a pod has the node that came first. */
  @Test
  void of_two_schedulers_only_one_binds_a_pod() throws InterruptedException {
    try (var cluster = new SmallCluster(directory)) {
      var moved = new ConcurrentLinkedQueue<String>();
      var watcher = watchMoves(cluster, moved);
      for (var i = 0; i < 8; i++) {
        cluster.node("n" + i, "cpu: 64, memory: 64Gi, pods: 100");
      }
      cluster.startScheduler(1);
      cluster.startScheduler(2);
      for (var i = 0; i < 100; i++) {
        cluster.pod("p" + i, "cpu: 100m", "");
      }
      cluster.await("all are placed", () -> cluster.podInfos().stream()
          .noneMatch(pod -> pod.placement().node().isEmpty()));
      watcher.close();

      assertEquals(List.of(), List.copyOf(moved));
    }
  }

  /** Whoever has a node keeps it. */
  private static Informer watchMoves(SmallCluster cluster, ConcurrentLinkedQueue<String> moved) {
    Map<String, String> places = new ConcurrentHashMap<>();
    var informer = Informer.start(cluster.admin(), ResourceTypes.PODS, Selection.ALL, new SplittableRandom(1));
    informer.listen((_, after) -> after.ifPresent(pod -> {
      var node = pod.path("spec").path("nodeName").asText("");
      var before = node.isEmpty() ? places.get(Metadata.uid(pod)) : places.putIfAbsent(Metadata.uid(pod), node);
      if (before != null && !before.equals(node)) {
        moved.add(Metadata.name(pod) + ": " + before + " -> " + node);
      }
    }));
    return informer;
  }

  /** Half-way, another scheduler takes over. */
  private static void disturb(SmallCluster cluster, long seed) throws InterruptedException {
    var random = new SplittableRandom(seed);
    var first = cluster.startScheduler(seed);
    var alive = new ArrayList<String>();
    for (var i = 0; i < STEPS; i++) {
      switch (random.nextInt(10)) {
        case 0 -> cluster.node("n" + i, "cpu: %d, memory: %dGi, pods: %d".formatted(random.nextInt(1, 4),
            random.nextInt(1, 4), random.nextInt(2, 6)));
        case 1, 2, 3 -> {
          if (!alive.isEmpty()) {
            cluster.delete(alive.remove(random.nextInt(alive.size())));
          }
        }
        default -> {
          cluster.pod("p" + i, "cpu: %dm, memory: %dMi".formatted(random.nextInt(1, 15) * 100,
              random.nextInt(1, 15) * 100), random.nextInt(4) > 0 ? "" : "initContainers: [{name: s, image: i, "
              + "restartPolicy: Always, ports: [{containerPort: 80, hostPort: 80}]}]");
          alive.add("p" + i);
        }
      }
      if (i == STEPS / 2) {
        first.close();
        cluster.startScheduler(seed + 1);
      }
    }
  }

  private static boolean isSettled(SmallCluster cluster) {
    var nodes = cluster.nodes();
    return cluster.podInfos().stream().filter(pod -> pod.placement().node().isEmpty())
        .allMatch(pod -> nodes.stream().noneMatch(node -> fits(pod, node)));
  }

  private static void assertHolds(NodeInfo node) {
    var there = NodeInfo.empty(node.facts());
    for (var pod : node.pods()) {
      assertTrue(fits(pod, there), "too much on " + node);
      there = there.plus(pod);
    }
  }

  /** As plainly as it can be said: these pods want nothing but room and ports. */
  private static boolean fits(PodInfo pod, NodeInfo node) {
    var together = Stream.concat(node.pods().stream(), Stream.of(pod)).map(each -> each.demand().requests()).toList();
    var most = node.facts().allocatable();
    return together.size() <= node.facts().podsMax()
        && together.stream().mapToLong(Resources::milliCpu).sum() <= most.milliCpu()
        && together.stream().mapToLong(Resources::memoryBytes).sum() <= most.memoryBytes()
        && node.pods().stream().flatMap(other -> other.demand().ports().stream())
            .noneMatch(taken -> pod.demand().ports().stream().anyMatch(taken::conflictsWith));
  }
}

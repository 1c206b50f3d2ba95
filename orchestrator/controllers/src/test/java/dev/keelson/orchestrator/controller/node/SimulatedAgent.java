package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A model of an agent: it follows its pods, runs the stateless ones, and hands over when its machine shuts down. */
final class SimulatedAgent {
  /** Longer than the pause of the rebalance, so that an early eviction would show. */
  private static final long START_MILLIS = 3_000;
  private static final long SHUTDOWN_MAX_MILLIS = 15_000;

  private final SimulatedMachine machine;
  private final FailoverSimulation world;
  private final SimulatedNodeReport report;
  /** The stateless ones, by the uid of their pod. */
  private final Map<String, Container> containers = new TreeMap<>();
  private List<Runnable> responses = new ArrayList<>();
  private SimulatedObjects cache;
  private List<Pod> pods = List.of();
  private List<Pod> fencedToRun = List.of();
  private long staleUntil;
  private Optional<Shutdown> shutdown = Optional.empty();

  private record Container(String workload, long servesFrom) {}

  private record Shutdown(long begun, long bootAt) {}

  SimulatedAgent(SimulatedMachine machine, FailoverSimulation world) {
    this.machine = machine;
    this.world = world;
    report = new SimulatedNodeReport(machine, world);
    cache = new SimulatedObjects(world::instant);
  }

  int count(String workload) {
    int count = 0;
    for (var container : containers.values()) {
      count += container.workload().equals(workload) && world.now() >= container.servesFrom() ? 1 : 0;
    }
    return count;
  }

  void clear() {
    containers.clear();
  }

  void holdCache(long until) {
    staleUntil = until;
  }

  /** The cache stays, as if the new agent had listed its pods from a server that lags, or had saved them. */
  void restart() {
    responses = new ArrayList<>();
    shutdown = Optional.empty();
    report.restart();
  }

  void shutDown(long bootAt) {
    shutdown = Optional.of(new Shutdown(world.now(), bootAt));
  }

  boolean isShuttingDown() {
    return shutdown.isPresent();
  }

  void step() {
    while (!responses.isEmpty()) {
      responses.removeFirst().run();
    }
    if (world.now() >= staleUntil && world.hasApi(machine) && cache.revision() != world.objects.revision()) {
      cache = world.objects.snapshot();
      pods = cache.podsOn(machine.name);
      fencedToRun = pods.stream().filter(pod -> Fencing.isRequested(pod) && !pod.isDeleting()).toList();
    }
    machine.fenced.step(isShuttingDown() ? List.of() : fencedToRun);
    if (world.now() % 1_000 == 0) {
      cache.find(Node.TYPE, machine.name).ifPresent(report::correct);
      containers.keySet().retainAll(pods.stream().filter(this::isWanted).map(Pod::uid).toList());
      pods.forEach(this::sync);
      shutdown.ifPresent(this::handOver);
    }
  }

  private boolean isWanted(Pod pod) {
    return !pod.isDeleting() && !isShuttingDown();
  }

  private void sync(Pod pod) {
    if (pod.isDeleting() && (!machine.fenced.runs(pod) || world.has(PlantedBug.AGENT_REMOVES_RUNNING_POD))) {
      delete(pod, Deletion.defaults().graceSeconds(0));
    } else if (isWanted(pod) && !Fencing.isRequested(pod)) {
      var container =
          containers.computeIfAbsent(pod.uid(), _ -> new Container(pod.label("app"), world.now() + START_MILLIS));
      boolean ready = world.now() >= container.servesFrom() || world.has(PlantedBug.POD_IS_READY_TOO_SOON);
      if (ready != Pods.isReady(pod)) {
        request(() -> world.objects.change(Pod.TYPE, pod.name(), stored -> Conditions.put(
            stored.editStatus().setPhase(PodPhase.RUNNING), new Condition("Ready", ready ? "True" : "False", "", ""),
            world.instant())), _ -> { });
      }
    }
  }

  /** Follows the agent's {@code FencedHandover}, which this module cannot use. */
  private void handOver(Shutdown current) {
    var own = cache.find(Node.TYPE, machine.name).orElse(Node.ABSENT);
    var movable = pods.stream().filter(pod -> Fencing.isMovable(pod, cache.all(Node.TYPE), _ -> Optional.empty()))
        .toList();
    for (var pod : Machines.isTaintedNotReady(own) ? movable : List.<Pod>of()) {
      if (world.has(PlantedBug.HANDOVER_DOES_NOT_WAIT)) {
        delete(pod, Deletion.defaults().graceSeconds(0));
      } else if (!pod.isDeleting() && !machine.fenced.runs(pod)) {
        delete(pod, Deletion.defaults().ifVersion(pod.metadata().resourceVersion()));
      }
    }
    boolean done = movable.isEmpty() && Machines.isShuttingDown(own)
        && SimulatedWorkloads.FENCED.stream().allMatch(name -> machine.fenced.count(name) == 0);
    if (done || world.now() - current.begun() > SHUTDOWN_MAX_MILLIS) {
      machine.powerOff(Math.max(current.bootAt(), world.now() + 2_000));
    }
  }

  private void delete(Pod pod, Deletion deletion) {
    request(() -> world.objects.delete(Pod.TYPE.kind(), pod.name(), deletion.ifUid(pod.uid())), _ -> { });
  }

  <T> void request(Supplier<T> operation, Consumer<T> onResponse) {
    var inbox = responses;
    var server = world.apiServer(machine);
    world.network.send(machine, server, () -> world.serve(operation).ifPresent(
        result -> world.network.send(server, machine, () -> inbox.add(() -> onResponse.accept(result)))));
  }
}

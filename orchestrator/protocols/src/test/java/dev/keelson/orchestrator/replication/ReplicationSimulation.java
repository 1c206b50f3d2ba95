package dev.keelson.orchestrator.replication;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.replication.PlacementPlan.Health;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One replicated volume on three machines, with the real plans. Pods start anywhere and are never fenced, and verdicts
 * about lost nodes are random, so safety cannot rest on either.
 */
final class ReplicationSimulation {
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final int LOG_LINES = 60;
  private static final int RECOVERY_STEPS_MAX = 20_000;

  final PlantedFault fault;
  final ModelStore store;

  private final SplittableRandom random;
  private final List<ModelNode> nodes = NAMES.stream().map(name -> new ModelNode(name, this)).toList();
  private final BitSet acknowledged = new BitSet();
  /** TCP needs both directions, so a partition in one direction breaks a connection too. */
  private final Set<List<String>> blocked = new HashSet<>();
  private final ArrayDeque<String> log = new ArrayDeque<>();
  private int ids;

  ReplicationSimulation(long seed, PlantedFault fault) {
    this.fault = fault;
    this.random = new SplittableRandom(seed);
    this.store = new ModelStore(Replicas.blank("a", "b", 1), fault);
  }

  int newId() {
    return ++ids;
  }

  Replica.Endpoint newEndpoint() {
    return new Replica.Endpoint("%088x".formatted(newId()), "10.0.0.1", Replica.Endpoint.PORT_MIN);
  }

  void log(String line) {
    log.add(line);
    if (log.size() > LOG_LINES) {
      log.remove();
    }
  }

  String recentLog() {
    return String.join("\n", log) + "\n" + store.read() + nodes.stream().map(node -> "\n" + node.name + " " + node.pod
        + " " + Optional.ofNullable(node.device).map(ModelDevice::state)).collect(Collectors.joining());
  }

  void acknowledge(int id) {
    acknowledged.set(id);
  }

  /** Plays bursts of faults, and lets the volume recover after each. */
  void run(int bursts) {
    for (int burst = 0; burst < bursts; burst++) {
      int stepsPerFault = 1 << random.nextInt(2, 7);
      for (int i = 0; i < 1_500; i++) {
        if (random.nextInt(stepsPerFault) == 0) {
          strike(pick());
        }
        step();
      }
      recover();
      if (burst % 2 == 0) {
        failOver();
      }
    }
  }

  private ModelNode pick() {
    return nodes.get(random.nextInt(nodes.size()));
  }

  private void step() {
    var node = pick();
    int choice = random.nextInt(12);
    if (choice == 0 && !store.onTheirWay.isEmpty()) {
      store.deliver(store.onTheirWay.remove(random.nextInt(store.onTheirWay.size())));
    } else if (node.runs()) {
      switch (choice) {
        case 1 -> node.refresh();
        case 2 -> node.runBackground();
        case 3, 4 -> node.runPod();
        case 5, 6 -> Optional.ofNullable(node.device).ifPresent(device -> runKernel(node, device));
        default -> node.runAgent();
      }
    }
    checkCurrentCopies();
  }

  private void runKernel(ModelNode node, ModelDevice device) {
    switch (random.nextInt(3)) {
      case 0 -> device.noticeBrokenConnection();
      case 1 -> device.finishResynchronisation();
      default -> nodes.stream().filter(other -> areLinked(node, other))
          .forEach(other -> Optional.ofNullable(other.device).ifPresent(device::meet));
    }
  }

  private boolean areLinked(ModelNode one, ModelNode other) {
    return !one.equals(other) && one.runs() && other.runs() && !blocked.contains(List.of(one.name, other.name))
        && !blocked.contains(List.of(other.name, one.name));
  }

  /** Any current copy may be promoted next, so each must have every acknowledged write at all times. */
  private void checkCurrentCopies() {
    for (var node : nodes) {
      if (store.read().isCurrent(node.name)) {
        var lacking = (BitSet) acknowledged.clone();
        Optional.ofNullable(node.files).ifPresent(files -> lacking.andNot(files.writes));
        assertTrue(lacking.isEmpty(), () -> "current copy " + node.name + " lacks a write");
      }
    }
  }

  private void strike(ModelNode node) {
    int choice = random.nextInt(16);
    switch (choice) {
      case 0 -> node.cutPower();
      case 1 -> node.isPaused = node.isOn;
      case 2 -> blocked.add(List.of(node.name, pick().name));
      case 3 -> node.reachesStore = false;
      case 4 -> node.isAgentStalled = true;
      case 5 -> node.restartAgent();
      case 6 -> node.giveUpRequest();
      case 7 -> node.verdicts.add(Circumstance.PEER_LOST);
      case 8 -> node.stopPod();
      case 9, 10 -> node.pod = node.pod == ModelNode.Pod.NONE ? ModelNode.Pod.WAITING : node.pod;
      case 11 -> administer(node);
      case 12 -> node.isOn = true;
      case 13 -> blocked.clear();
      default -> heal(node);
    }
    log("fault " + choice + " on " + node.name);
    breakConnections();
  }

  private void breakConnections() {
    for (var node : nodes) {
      for (var other : nodes) {
        if (node.device != null && other.device != null && node.device.isConnectedTo(other.device)
            && !areLinked(node, other)) {
          node.device.breakConnection();
        }
      }
    }
  }

  /** Expands the claim, or lets the servers act on a verdict about this node. */
  private void administer(ModelNode node) {
    var replicas = store.read();
    if (random.nextInt(4) == 0) {
      send(replicas.with(new Replicas.Size(replicas.size().imageBytes() + 1, replicas.size().fileSystemBytes())));
    } else {
      place(name -> name.equals(node.name) ? Health.OVERDUE : Health.WORKING);
    }
  }

  private void place(Function<String, Health> health) {
    var replicas = store.read();
    send(new PlacementPlan(replicas, health,
        () -> NAMES.stream().filter(name -> replicas.copyOn(name).isEmpty()).findFirst(), Instant.EPOCH).next());
  }

  private void send(Replicas next) {
    if (!next.equals(store.read())) {
      store.onTheirWay.add(new ModelStore.Write("", next, _ -> { }));
    }
  }

  private static void heal(ModelNode node) {
    if (!node.reachesStore) {
      node.giveUpRequest();
    }
    node.isOn = true;
    node.isPaused = false;
    node.isAgentStalled = false;
    node.reachesStore = true;
    node.verdicts.clear();
  }

  /** Without faults, the volume becomes redundant, and a pod runs on either copy. */
  private void recover() {
    log("recovery");
    blocked.clear();
    nodes.forEach(ReplicationSimulation::heal);
    nodes.forEach(ModelNode::stopPod);
    await("redundancy", () -> {
      var replicas = store.read();
      place(_ -> Health.WORKING);
      return store.onTheirWay.isEmpty() && replicas.isRedundant() && replicas.retired().isEmpty()
          && replicas.move().equals(Replicas.Move.NONE)
          && replicas.size().fileSystemBytes() == replicas.size().imageBytes()
          && holders().allMatch(node -> node.device != null && node.device.state().isInSync() && !node.device.blocks());
    });
    awaitWrite(holders().toList().get(random.nextInt(2)));
    await("redundancy", () -> store.read().isRedundant());
    assertEquals(1, holders().map(node -> requireNonNull(node.files).writes).distinct().count(), "the copies differ");
  }

  /** One machine dies and stays off. A pod must write on the other, and the third must get a copy. */
  private void failOver() {
    var pair = holders().toList();
    int lost = random.nextInt(2);
    var survivor = pair.get(1 - lost);
    log("loss of " + pair.get(lost).name);
    pair.get(lost).cutPower();
    survivor.verdicts.add(Circumstance.PEER_LOST);
    awaitWrite(survivor);
    await("a new copy", () -> {
      place(name -> name.equals(pair.get(lost).name) ? Health.OVERDUE : Health.WORKING);
      return store.read().isRedundant();
    });
    recover();
  }

  private Stream<ModelNode> holders() {
    return nodes.stream().filter(node -> store.read().copyOn(node.name).isPresent());
  }

  private void awaitWrite(ModelNode node) {
    int before = acknowledged.cardinality();
    await("a write on " + node.name, () -> {
      node.pod = node.pod == ModelNode.Pod.NONE ? ModelNode.Pod.WAITING : node.pod;
      return acknowledged.cardinality() > before;
    });
  }

  private void await(String what, BooleanSupplier condition) {
    for (int steps = 0; !condition.getAsBoolean(); steps += 10) {
      assertTrue(steps < RECOVERY_STEPS_MAX, () -> "no progress towards " + what);
      for (int i = 0; i < 10; i++) {
        step();
      }
    }
  }
}

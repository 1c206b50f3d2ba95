package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Judges an episode as the fault campaign does: by which pods run and are reachable, not by what the API says. */
final class ProgressRules {
  private static final long STATELESS_MAX = 30_000;
  private static final long FENCED_MAX = 60_000;
  /** For a machine that shuts down while nothing else is wrong. */
  private static final long STATELESS_HANDOVER_MAX = 8_000;
  private static final long FENCED_HANDOVER_MAX = 18_000;
  /** A fenced pod may be stopped if its machine was impaired for 15 of the last 35 s. */
  private static final long IMPAIRED_MIN = 15_000;
  private static final long IMPAIRED_WINDOW = 35_000;
  /** After this time without an impaired machine, only rollouts and the rebalance move pods. */
  private static final long CALM = 10_000;

  private final FailoverSimulation world;
  private final Map<String, Integer> replicas = new HashMap<>();
  /** When each workload was last complete, or had a reason not to be. */
  private final Map<String, Long> excused = new HashMap<>();
  private final Map<String, List<SimulatedMachine>> hosts = new HashMap<>();
  private final Map<SimulatedMachine, Deque<Long>> impaired = new HashMap<>();
  private final Map<SimulatedMachine, Long> lastDrained = new HashMap<>();
  private List<SimulatedMachine> usable;
  private List<SimulatedMachine> up;
  private long lastTrouble;
  private long lastDoubleFailure;
  private boolean handsOver;

  ProgressRules(FailoverSimulation world) {
    this.world = world;
    usable = world.machines;
    up = world.machines;
  }

  /** The only fault is a shutdown, so shorter limits apply. */
  void expectHandover() {
    handsOver = true;
  }

  /** After each step. */
  void check() {
    var before = usable;
    var wasUp = up;
    up = world.machines.stream().filter(SimulatedMachine::isUp).toList();
    boolean hasMajority = world.hasMajority();
    usable = world.machines.stream().filter(machine -> !isDrained(machine) && hasMajority && isHealthy(machine))
        .toList();
    for (var machine : world.machines) {
      if (!usable.contains(machine)) {
        impaired.computeIfAbsent(machine, _ -> new ArrayDeque<>()).addLast(world.now());
        lastTrouble = world.now();
      }
    }
    if (world.machines.stream().filter(machine -> peers(machine) == 0).count() > 1) {
      lastDoubleFailure = world.now();
    }
    // Without a majority in the pod network, nothing moves.
    boolean startsAgain = usable.isEmpty() || !usable.containsAll(before) || !up.containsAll(wasUp)
        || 2 * up.stream().filter(machine -> peers(machine) > 0).count() <= up.size();
    SimulatedWorkloads.ALL.forEach(workload -> checkReplacement(workload, startsAgain));
    SimulatedWorkloads.FENCED.forEach(this::checkStop);
  }

  private void checkReplacement(String workload, boolean startsAgain) {
    int count = reachable(workload);
    boolean isComplete = count >= SimulatedWorkloads.desired(workload);
    boolean hasLostOne = count < replicas.getOrDefault(workload, 0);
    replicas.put(workload, count);
    if (!isComplete && hasLostOne && world.now() - lastTrouble > CALM) {
      throw world.violation(workload + " loses a replica without a fault");
    }
    if (isComplete || hasLostOne || startsAgain || isExempt(workload)) {
      excused.put(workload, world.now());
    } else if (world.now() - excused.getOrDefault(workload, 0L) > limit(workload)) {
      throw world.violation(workload + " is not replaced in time");
    }
  }

  private long limit(String workload) {
    if (SimulatedWorkloads.FENCED.contains(workload)) {
      return handsOver ? FENCED_HANDOVER_MAX : FENCED_MAX;
    }
    // Pods are evicted from one node at a time, so those of a second one wait longer.
    long pace = lastDoubleFailure >= excused.getOrDefault(workload, 0L) ? Limits.EVICTION_INTERVAL.toMillis() : 0;
    return handsOver ? STATELESS_HANDOVER_MAX : STATELESS_MAX + pace;
  }

  /** The manual gives other times after a change of leader, and for the stateless pods of a stalled node. */
  private boolean isExempt(String workload) {
    if (SimulatedWorkloads.FENCED.contains(workload)) {
      return world.now() - world.term().elected <= FailoverSimulation.STEP;
    }
    return world.machines.stream().filter(this::isStalled).anyMatch(machine -> world.objects.podsOn(machine.name)
        .stream().filter(pod -> pod.label("app").equals(workload)).count() > machine.replicas(workload));
  }

  private void checkStop(String pod) {
    var current = world.hosts(pod);
    for (var host : hosts.getOrDefault(pod, List.of())) {
      if (!current.contains(host) && !hasReasonToStop(host)) {
        throw world.violation(pod + " is stopped without need");
      }
    }
    hosts.put(pod, current);
  }

  private boolean hasReasonToStop(SimulatedMachine host) {
    long from = world.now() - IMPAIRED_WINDOW;
    long steps = impaired.getOrDefault(host, new ArrayDeque<>()).stream().filter(time -> time > from).count();
    return !host.isUp() || host.agent.isShuttingDown() || lastDrained.getOrDefault(host, from) > from
        || steps * FailoverSimulation.STEP >= IMPAIRED_MIN;
  }

  /** After the faults, and the time for the recovery. */
  void checkRecovery(boolean expectsSpread) {
    for (var node : world.objects.all(Node.TYPE)) {
      if (!PeerReports.isReady(node) || !node.spec().taints().isEmpty()) {
        throw world.violation(node.name() + " has not recovered");
      }
    }
    for (var workload : SimulatedWorkloads.ALL) {
      if (reachable(workload) != SimulatedWorkloads.desired(workload)) {
        throw world.violation(workload + " has not recovered");
      }
    }
    if (expectsSpread && !world.hosts(SimulatedWorkloads.SPREAD).equals(world.machines)) {
      throw world.violation("the replicas have not spread again");
    }
  }

  private int reachable(String workload) {
    int count = 0;
    for (var machine : world.machines) {
      int here = machine.replicas(workload);
      count += here > 0 && peers(machine) > 0 ? here : 0;
    }
    return count;
  }

  /** How many other machines reach its pods. */
  private int peers(SimulatedMachine machine) {
    int count = 0;
    for (var other : up) {
      count += !other.equals(machine) && world.network.connectsPods(machine, other) ? 1 : 0;
    }
    return count;
  }

  private boolean isHealthy(SimulatedMachine machine) {
    return machine.isActive() && !machine.agent.isShuttingDown() && world.hasApi(machine)
        && 2 * peers(machine) >= up.size() - 1;
  }

  /** Its agent hangs or lacks the API, but its kernel responds. */
  private boolean isStalled(SimulatedMachine machine) {
    return (!machine.isActive() || !world.hasApi(machine))
        && world.machines.stream().anyMatch(other -> !other.equals(machine) && world.network.connects(machine, other));
  }

  private boolean isDrained(SimulatedMachine machine) {
    boolean drained = world.objects.get(Node.TYPE, machine.name).spec().unschedulable();
    if (drained) {
      lastDrained.put(machine, world.now());
    }
    return drained;
  }
}

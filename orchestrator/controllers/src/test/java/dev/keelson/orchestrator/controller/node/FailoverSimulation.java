package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Four machines, each with a server and an agent, and the passing of time. Times are milliseconds of true time, which
 * no agent can read. One thread works at a time, so a seed replays a run.
 */
final class FailoverSimulation {
  static final int MACHINES = 4;
  static final long STEP = 250;

  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final long FAULT_MAX = 70_000;
  private static final long ELECTION = 2_000;

  final SplittableRandom random;
  final SimulatedObjects objects = new SimulatedObjects(() -> instant().truncatedTo(ChronoUnit.SECONDS));
  final SimulatedNetwork network = new SimulatedNetwork(this, MACHINES);
  final List<SimulatedMachine> machines = new ArrayList<>();
  final SimulatedWorkloads workloads;
  private final PlantedBug bug;
  private final List<SimulatedMonitor> monitors = new ArrayList<>();
  private final Map<Long, List<Runnable>> agenda = new HashMap<>();
  private final Map<String, Long> renewed = new HashMap<>();
  private SimulatedLeader leader;
  private boolean leaderStopped;
  private long now;
  private long stormUntil;
  private long noMajorityUntil;
  private long leaderSeen;

  FailoverSimulation(long seed, PlantedBug bug) {
    this.bug = bug;
    random = new SplittableRandom(seed);
    IntStream.range(0, MACHINES).forEach(index -> machines.add(new SimulatedMachine(index, this)));
    machines.forEach(server -> machines.stream().filter(target -> !target.equals(server))
        .forEach(target -> monitors.add(new SimulatedMonitor(server, target, this))));
    workloads = new SimulatedWorkloads(this);
    leader = new SimulatedLeader(machines.getFirst(), this);
  }

  long now() {
    return now;
  }

  Instant instant() {
    return START.plusMillis(now);
  }

  /** Runs the task in the first step from that time on. */
  void at(long time, Runnable task) {
    agenda.computeIfAbsent(Math.max(now + STEP, Math.ceilDiv(time, STEP) * STEP), _ -> new ArrayList<>()).add(task);
  }

  boolean has(PlantedBug planted) {
    return bug == planted;
  }

  SimulatedMachine leader() {
    return leader.machine;
  }

  SimulatedLeader term() {
    return leader;
  }

  boolean isLeading(SimulatedLeader term) {
    return term.equals(leader) && !leaderStopped && leader().isActive();
  }

  void elect(SimulatedMachine machine) {
    leader = new SimulatedLeader(machine, this);
    leaderStopped = false;
    leaderSeen = now;
  }

  void serverStopped(SimulatedMachine machine) {
    monitorsOf(machine).forEach(SimulatedMonitor::restart);
    leaderStopped |= machine.equals(leader());
  }

  /** A leader hands over at once. */
  void shutDown(SimulatedMachine machine, long bootAt) {
    machine.agent.shutDown(bootAt);
    if (machine.equals(leader())) {
      machines.stream().filter(this::canLead).findFirst().ifPresent(this::elect);
    }
  }

  /** A machine that is off does not vote here; only {@link #loseMajority} stops the store. */
  private boolean canLead(SimulatedMachine machine) {
    int votes = 0;
    for (var other : machines) {
      votes += !other.isUp() ? 0 : network.connects(machine, other) ? 1 : -1;
    }
    return machine.hasServer() && votes > 0;
  }

  boolean hasMajority() {
    return now >= noMajorityUntil && machines.stream().anyMatch(this::canLead);
  }

  void loseMajority(long until) {
    noMajorityUntil = until;
  }

  Stream<SimulatedMonitor> monitorsOf(SimulatedMachine server) {
    return monitors.stream().filter(each -> each.server.equals(server));
  }

  List<SimulatedMachine> hosts(String workload) {
    return machines.stream().filter(machine -> machine.replicas(workload) > 0).toList();
  }

  /** Piles up faults, with late messages and stale caches. Returns when the last one is over. */
  void runStorm(long millis) {
    stormUntil = now + millis;
    run(millis + FAULT_MAX);
  }

  void run(long millis) {
    long end = now + millis;
    while (now < end) {
      step();
    }
  }

  private void step() {
    now += STEP;
    if (isUnlucky(40)) {
      var faults = SimulatedFault.values();
      faults[random.nextInt(faults.length)].inject(this, anyMachine(), now + random.nextLong(FAULT_MAX));
    }
    Optional.ofNullable(agenda.remove(now)).ifPresent(tasks -> tasks.forEach(Runnable::run));
    machines.forEach(SimulatedMachine::step);
    monitors.forEach(SimulatedMonitor::step);
    for (var pod : SimulatedWorkloads.FENCED) {
      if (hosts(pod).size() > 1) {
        throw violation(pod + " runs twice");
      }
    }
    if (leaderStopped ? has(PlantedBug.STOPPED_SERVER_STAYS_LEADER) && leader().isUp() : canLead(leader())) {
      leaderSeen = now;
    } else if (now - leaderSeen >= ELECTION) {
      machines.stream().filter(this::canLead).findFirst().ifPresent(this::elect);
    }
    if (isLeading(leader)) {
      if (now >= noMajorityUntil) {
        workloads.step();
      }
      leader.step();
    }
  }

  Lease renew(Lease lease) {
    var kind = Lease.TYPE.kind();
    var stored = lease.uid().isEmpty() ? objects.create(kind, lease) : objects.update(kind, lease);
    renewed.put(lease.name(), now);
    leader.heartbeat(lease.name());
    return Lease.of(stored.tree());
  }

  ApiObject revoke(Lease lease) {
    var kind = Lease.TYPE.kind();
    var stored = has(PlantedBug.REVOCATION_IGNORES_VERSION) ? objects.put(kind, lease) : objects.update(kind, lease);
    if (now - renewed.getOrDefault(lease.name(), now) < Fencing.LEASE.toMillis()) {
      throw violation("the lease of " + lease.name() + " is revoked early");
    }
    return stored;
  }

  boolean hasApi(SimulatedMachine machine) {
    return network.connects(machine, apiServer(machine));
  }

  /** An agent that cannot reach the leader uses another server that can. */
  SimulatedMachine apiServer(SimulatedMachine client) {
    return network.connects(client, leader()) ? leader() : machines.stream()
        .filter(server -> server.hasServer() && network.connects(client, server) && network.connects(server, leader()))
        .findFirst().orElse(leader());
  }

  void delayLeader() {
    if (isUnlucky(6)) {
      run(random.nextLong(FAULT_MAX / 2));
    }
  }

  void requireMajority() {
    if (now < noMajorityUntil) {
      throw Refusals.unavailable("no majority");
    }
  }

  <T> Optional<T> serve(Supplier<T> operation) {
    return now < noMajorityUntil ? Optional.empty() : attempt(operation);
  }

  /** Empty if a request was refused. Every caller tries again in a later step. */
  <T> Optional<T> attempt(Supplier<T> operation) {
    try {
      return Optional.of(operation.get());
    } catch (Refusal _) {
      return Optional.empty();
    }
  }

  IllegalStateException violation(String what) {
    return new IllegalStateException("at " + now + " ms: " + what);
  }

  boolean isUnlucky(int oneIn) {
    return now < stormUntil && random.nextInt(oneIn) == 0;
  }

  SimulatedMachine anyMachine() {
    return machines.get(random.nextInt(machines.size()));
  }
}

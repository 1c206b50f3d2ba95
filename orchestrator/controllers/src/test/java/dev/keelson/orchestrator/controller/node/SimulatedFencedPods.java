package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.fencing.FencingLease;
import dev.keelson.orchestrator.fencing.LeaseHolder;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The fenced pods of a machine: its agent's use of the real {@link LeaseHolder}, and its guard. */
final class SimulatedFencedPods {
  /** A pod that is no longer wanted takes this long to terminate. */
  private static final long TERMINATION_MILLIS = 8_000;

  private static final Duration KILL_TIME = Duration.ofSeconds(1);

  private final SimulatedMachine machine;
  private final FailoverSimulation world;
  /** By uid. */
  private final Map<String, Container> containers = new TreeMap<>();
  private LeaseHolder holder = new LeaseHolder();
  private List<Pod> wanted = List.of();
  private long nextRenewal;

  private record Container(String pod, long deadline, long lastWanted) {}

  SimulatedFencedPods(SimulatedMachine machine, FailoverSimulation world) {
    this.machine = machine;
    this.world = world;
  }

  int count(String name) {
    int count = 0;
    for (var container : containers.values()) {
      count += container.pod().equals(name) ? 1 : 0;
    }
    return count;
  }

  boolean runs(Pod pod) {
    return containers.containsKey(pod.uid());
  }

  void clear() {
    containers.clear();
  }

  void restart() {
    holder = new LeaseHolder();
  }

  void guard() {
    containers.values().removeIf(container -> machine.monotonicNanos() >= container.deadline() + KILL_TIME.toNanos());
  }

  void step(List<Pod> pods) {
    wanted = pods;
    if (machine.monotonicNanos() >= nextRenewal) {
      nextRenewal = machine.monotonicNanos() + Fencing.RENEWAL_PERIOD.toNanos();
      machine.agent.request(
          () -> world.objects.find(Lease.TYPE, machine.name).orElseGet(Lease::empty).copy(), this::renew);
    }
    wanted.forEach(this::run);
    containers.values().removeIf(container -> world.now() > container.lastWanted() + TERMINATION_MILLIS);
  }

  private void renew(Lease lease) {
    long sent = machine.monotonicNanos();
    lease.editMetadata().setName(machine.name).setNamespace(Heartbeats.LEASE_NAMESPACE);
    lease.editSpec().setRenewTime(Instant.EPOCH.plusNanos(sent));
    FencingLease.markEnforced(lease);
    machine.agent.request(() -> world.renew(lease), stored -> {
      long now = machine.monotonicNanos();
      holder.recordRenewal(stored, world.has(PlantedBug.LEASE_COUNTS_FROM_RESPONSE) ? now : sent, now);
      wanted.forEach(this::claim);
    });
  }

  private void claim(Pod pod) {
    holder.claim(pod.uid(), machine.monotonicNanos()).ifPresent(claim -> machine.agent.request(
        () -> world.has(PlantedBug.AGENT_TRUSTS_CACHE) ? pod : world.objects.patchConditions(pod.name(), claim.patch()),
        stored -> holder.recordClaim(claim, stored)));
  }

  private void run(Pod pod) {
    containers.computeIfPresent(pod.uid(), (_, old) -> new Container(old.pod(), old.deadline(), world.now()));
    long deadline = holder.deadline(pod.uid()).orElse(0);
    if (machine.monotonicNanos() < deadline) {
      containers.put(pod.uid(), new Container(pod.name(), deadline, world.now()));
    }
  }
}

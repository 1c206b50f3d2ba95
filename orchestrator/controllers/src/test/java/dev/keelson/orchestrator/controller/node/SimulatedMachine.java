package dev.keelson.orchestrator.controller.node;

import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.fencing.FencingLease;
import dev.keelson.orchestrator.fencing.LeaseHolder;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A machine with its own clock, an agent that uses the real {@link LeaseHolder}, and a guard. */
final class SimulatedMachine implements Time {
  /** A pod that was deleted from the API takes this long to terminate. */
  private static final long TERMINATION_MILLIS = 5_000;

  private static final Duration KILL_TIME = Duration.ofSeconds(1);

  final String name;
  private final FailoverSimulation world;
  private final long nanosPerMilli;
  private final long clockOffset;
  /** By uid. */
  private final Map<String, Container> containers = new TreeMap<>();
  private List<Runnable> responses = new ArrayList<>();
  private LeaseHolder holder = new LeaseHolder();
  private List<Pod> cache = List.of();
  private long downUntil;
  private long pausedUntil;
  private long staleUntil;
  private long nextRenewal;

  private record Container(String pod, long deadline, long lastWanted) {}

  SimulatedMachine(String name, FailoverSimulation world) {
    this.name = name;
    this.world = world;
    nanosPerMilli = world.random.nextLong(950_000, 1_050_000);
    clockOffset = world.random.nextLong(Duration.ofDays(1).toNanos());
  }

  @Override
  public long monotonicNanos() {
    return clockOffset + world.now() * nanosPerMilli;
  }

  boolean isUp() {
    return world.now() >= downUntil;
  }

  /** Whether its processes run. The kernel and the guard need only {@link #isUp}. */
  boolean isActive() {
    return isUp() && world.now() >= pausedUntil;
  }

  boolean runs(String pod) {
    return isUp() && containers.values().stream().anyMatch(container -> container.pod().equals(pod));
  }

  void powerOff(long until) {
    containers.clear();
    restartAgent();
    suspend(until);
  }

  void suspend(long until) {
    downUntil = until;
  }

  void pause(long until) {
    pausedUntil = until;
  }

  void holdCache(long until) {
    staleUntil = until;
  }

  /** The cache stays, as if the new agent had listed its pods from a server that lags. */
  void restartAgent() {
    holder = new LeaseHolder();
    responses = new ArrayList<>();
  }

  void step() {
    if (isActive() || !world.has(PlantedBug.GUARD_PAUSES_WITH_AGENT)) {
      containers.values().removeIf(container -> monotonicNanos() >= container.deadline() + KILL_TIME.toNanos());
    }
    if (!isActive()) {
      return;
    }
    while (!responses.isEmpty()) {
      responses.removeFirst().run();
    }
    if (world.now() >= staleUntil && world.hasApi(this)) {
      cache = world.objects.podsOn(name);
    }
    if (monotonicNanos() >= nextRenewal) {
      nextRenewal = monotonicNanos() + Fencing.RENEWAL_PERIOD.toNanos();
      request(() -> world.objects.find(Lease.TYPE, name).orElseGet(Lease::empty).copy(), this::renew);
    }
    cache.forEach(this::run);
    containers.values().removeIf(container -> world.now() > container.lastWanted() + TERMINATION_MILLIS);
  }

  private void renew(Lease lease) {
    long sent = monotonicNanos();
    lease.editMetadata().setName(name);
    lease.editSpec().setRenewTime(Instant.EPOCH.plusNanos(sent));
    FencingLease.promise(lease);
    request(() -> world.renew(lease), stored -> {
      holder.renewed(stored, world.has(PlantedBug.LEASE_COUNTS_FROM_RESPONSE) ? monotonicNanos() : sent,
          monotonicNanos());
      cache.forEach(this::claim);
    });
  }

  private void claim(Pod pod) {
    holder.claim(pod.uid(), monotonicNanos()).ifPresent(claim -> request(
        () -> world.has(PlantedBug.AGENT_TRUSTS_CACHE) ? pod : world.objects.patchConditions(pod.name(), claim.patch()),
        stored -> holder.claimed(claim, stored)));
  }

  private void run(Pod pod) {
    containers.computeIfPresent(pod.uid(), (_, old) -> new Container(old.pod(), old.deadline(), world.now()));
    long deadline = holder.deadline(pod.uid()).orElse(0);
    if (monotonicNanos() < deadline) {
      containers.put(pod.uid(), new Container(pod.name(), deadline, world.now()));
    }
  }

  private <T> void request(Supplier<T> operation, Consumer<T> onResponse) {
    var inbox = responses;
    world.send(this, world.leader(), () -> world.serve(operation).ifPresent(
        result -> world.send(world.leader(), this, () -> inbox.add(() -> onResponse.accept(result)))));
  }
}

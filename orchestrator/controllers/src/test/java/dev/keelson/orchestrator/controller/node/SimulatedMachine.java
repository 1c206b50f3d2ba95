package dev.keelson.orchestrator.controller.node;

import dev.keelson.base.time.Time;
import java.time.Duration;

/** A machine with its own clock. While it has power its kernel responds, and its processes may be paused. */
final class SimulatedMachine implements Time {
  final int index;
  final String name;
  final SimulatedFencedPods fenced;
  final SimulatedAgent agent;
  private final FailoverSimulation world;
  private final long nanosPerMilli;
  private final long clockOffset;
  private long downUntil;
  private long pausedUntil;
  private long serverAwayUntil;

  SimulatedMachine(int index, FailoverSimulation world) {
    this.index = index;
    this.world = world;
    name = Character.toString('a' + index);
    nanosPerMilli = world.random.nextLong(950_000, 1_050_000);
    clockOffset = world.random.nextLong(Duration.ofDays(1).toNanos());
    fenced = new SimulatedFencedPods(this, world);
    agent = new SimulatedAgent(this, world);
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

  boolean hasServer() {
    return isActive() && world.now() >= serverAwayUntil && !agent.isShuttingDown();
  }

  /** How many replicas of a stateless workload serve here, or whether a fenced pod of this name runs. */
  int replicas(String workload) {
    return isUp() ? fenced.count(workload) + agent.count(workload) : 0;
  }

  void powerOff(long until) {
    fenced.clear();
    agent.clear();
    restartAgent();
    stopServer(until);
    suspend(until);
  }

  void stopServer(long until) {
    serverAwayUntil = until;
    world.serverStopped(this);
  }

  void suspend(long until) {
    downUntil = until;
  }

  void pause(long until) {
    pausedUntil = until;
  }

  void restartAgent() {
    fenced.restart();
    agent.restart();
  }

  void step() {
    if (isActive() || !world.has(PlantedBug.GUARD_PAUSES_WITH_AGENT)) {
      fenced.guard();
    }
    if (isActive()) {
      agent.step();
    }
  }
}

package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import java.util.EnumSet;
import java.util.List;

/**
 * What can happen to a machine or to the cluster. A disk or runtime that hangs is not here, because its node stays
 * Ready, and no controller reacts to it.
 */
enum SimulatedFault {
  POWER_CUT,
  /** All machines but this one return at once. */
  POWER_CUT_OF_ALL,
  SHUTDOWN,
  SUSPENSION,
  /** All processes hang, but the kernel responds. */
  FREEZE,
  /** The machine receives, but cannot send. */
  MUTE,
  DEAF,
  PARTITION_FROM_LEADER,
  PARTITION_FROM_PEER,
  /** The machine's link is down for the first half of each period. */
  FLAPPING,
  PODS_ISOLATED,
  /** Probes need both directions, so the reports are those for an isolated node. */
  PODS_DEAF,
  PODS_PARTITIONED_FROM_PEER,
  /** The server steps aside or repairs itself, and its node goes on. */
  FULL_OR_DAMAGED_DISK,
  /** The store has lost its majority, or refuses writes because too many disks are full. */
  NO_MAJORITY,
  ROLLOUT,
  DRAIN,
  RESTART_OF_SERVERS,
  RESTART_OF_AGENT,
  ELECTION,
  STALE_AGENT,
  STALE_LEADER,
  LEASE_DELETED;

  /** Those during which the {@link ProgressRules} hold. */
  static final List<SimulatedFault> OF_EPISODES = List.copyOf(EnumSet.range(POWER_CUT, ELECTION));

  private static final long SERVER_RESTART_MILLIS = 8_000;

  void inject(FailoverSimulation world, SimulatedMachine machine, long until) {
    var network = world.network;
    switch (this) {
      case POWER_CUT -> machine.powerOff(until);
      case POWER_CUT_OF_ALL ->
          world.machines.forEach(each -> each.powerOff(each.equals(machine) ? until : world.now() + 2_000));
      case SHUTDOWN -> world.shutDown(machine, until);
      case SUSPENSION -> machine.suspend(until);
      case FREEZE -> machine.pause(until);
      case MUTE -> world.machines.forEach(other -> network.cut(machine, other, until));
      case DEAF -> world.machines.forEach(other -> network.cut(other, machine, until));
      case PARTITION_FROM_LEADER -> network.cut(machine, world.leader(), until);
      case PARTITION_FROM_PEER -> network.cut(machine, world.anyMachine(), until);
      case FLAPPING -> flap(world, machine, until);
      case PODS_ISOLATED -> world.machines.forEach(other -> {
        network.cutPods(machine, other, until);
        network.cutPods(other, machine, until);
      });
      case PODS_DEAF -> world.machines.forEach(other -> network.cutPods(other, machine, until));
      case PODS_PARTITIONED_FROM_PEER -> network.cutPods(machine, world.anyMachine(), until);
      case FULL_OR_DAMAGED_DISK -> machine.stopServer(until);
      case NO_MAJORITY -> world.loseMajority(until);
      case ROLLOUT -> world.workloads.rollOut();
      case DRAIN -> world.workloads.drain(machine, until);
      case RESTART_OF_SERVERS -> world.machines.forEach(each -> world.at(
          world.now() + each.index * SERVER_RESTART_MILLIS, () -> each.stopServer(world.now() + 4_000)));
      case RESTART_OF_AGENT -> machine.restartAgent();
      case ELECTION -> world.elect(machine);
      case STALE_AGENT -> machine.agent.holdCache(until);
      case STALE_LEADER -> world.term().holdCache(until);
      case LEASE_DELETED ->
          world.attempt(() -> world.objects.delete(Lease.TYPE.kind(), machine.name, Deletion.defaults()));
    }
  }

  private static void flap(FailoverSimulation world, SimulatedMachine machine, long until) {
    long period = 2 * FailoverSimulation.STEP * world.random.nextLong(2, 20);
    for (long at = world.now(); at + period < until; at += period) {
      world.at(at, () -> MUTE.inject(world, machine, world.now() + period / 2));
    }
  }
}

package dev.keelson.orchestrator.controller.node;

/** The links between the machines, each with one direction. The pod network runs over them, and can fail alone. */
final class SimulatedNetwork {
  private static final long RETRANSMISSION_MAX = 2_000;

  private final FailoverSimulation world;
  private final long[][] cutUntil;
  private final long[][] podsCutUntil;

  SimulatedNetwork(FailoverSimulation world, int machines) {
    this.world = world;
    cutUntil = new long[machines][machines];
    podsCutUntil = new long[machines][machines];
  }

  void cut(SimulatedMachine from, SimulatedMachine to, long until) {
    cutUntil[from.index][to.index] = Math.max(until, cutUntil[from.index][to.index]);
  }

  void cutPods(SimulatedMachine from, SimulatedMachine to, long until) {
    podsCutUntil[from.index][to.index] = Math.max(until, podsCutUntil[from.index][to.index]);
  }

  /** A message may be lost, or arrive many seconds late. Retransmissions bridge a short cut, as those of TCP do. */
  void send(SimulatedMachine from, SimulatedMachine to, Runnable onArrival) {
    long wait = from.equals(to) ? 0 : Math.max(0, cutUntil[from.index][to.index] - world.now());
    if (from.isUp() && to.isUp() && wait <= RETRANSMISSION_MAX) {
      long steps = world.isUnlucky(10) ? world.random.nextLong(1, 100) : 1;
      world.at(world.now() + wait + steps * FailoverSimulation.STEP, onArrival);
    }
  }

  boolean connects(SimulatedMachine one, SimulatedMachine other) {
    return delivers(one, other) && delivers(other, one);
  }

  boolean connectsPods(SimulatedMachine one, SimulatedMachine other) {
    return connects(one, other) && (one.equals(other)
        || world.now() >= Math.max(podsCutUntil[one.index][other.index], podsCutUntil[other.index][one.index]));
  }

  private boolean delivers(SimulatedMachine from, SimulatedMachine to) {
    return from.isUp() && to.isUp() && (from.equals(to) || world.now() >= cutUntil[from.index][to.index]);
  }
}

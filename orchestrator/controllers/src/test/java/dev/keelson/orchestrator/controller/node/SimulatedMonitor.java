package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.controller.machine.LossDetector;
import java.util.List;
import java.util.Map;

/** Feeds the real {@link LossDetector} of one server for one machine, and compares its verdict with the facts. */
final class SimulatedMonitor {
  private static final long PROBE_MILLIS = 1_000;

  /** A verdict may outlast the machine's return by this much, if the server has stalled. */
  private static final long VERDICT_AGE_MAX_MILLIS = 3_500;

  final SimulatedMachine server;
  final SimulatedMachine target;
  private final FailoverSimulation world;
  private final List<SimulatedMachine> peers;
  private LossDetector detector;
  private long lastAnswer;
  private long missedByServer = -1;
  private long missedByPeer = -1;

  SimulatedMonitor(SimulatedMachine server, SimulatedMachine target, FailoverSimulation world) {
    this.server = server;
    this.target = target;
    this.world = world;
    peers = world.machines.stream().filter(each -> !each.equals(server) && !each.equals(target)).toList();
    detector = new LossDetector(server);
  }

  void restart() {
    detector = new LossDetector(server);
  }

  void heartbeat() {
    detector.heartbeat();
  }

  boolean isLost() {
    return detector.loss().isPresent();
  }

  void step() {
    long now = world.now();
    if (!world.answers(target, server)) {
      missedByServer = now;
    }
    if (peers.stream().anyMatch(peer -> peer.isUp() && !world.answers(target, peer))) {
      missedByPeer = now;
    }
    if (server.isActive() && now % PROBE_MILLIS == 0) {
      var result = probe(server);
      if (result == Reachability.ANSWERS) {
        lastAnswer = now;
      }
      detector.probed(result);
      detector.inquiry().ifPresent(inquiry -> peers.forEach(peer -> ask(peer, inquiry, detector)));
    }
    if (isLost() && (now - missedByServer > VERDICT_AGE_MAX_MILLIS || missedByPeer < lastAnswer)) {
      throw world.violation(target.name + " counts as dead although it answers");
    }
  }

  private void ask(SimulatedMachine peer, long inquiry, LossDetector asking) {
    world.send(server, peer, () -> {
      if (peer.isActive()) {
        var result = world.has(PlantedBug.PEERS_CONFIRM_WITHOUT_PROBING) ? Reachability.SILENT : probe(peer);
        world.send(peer, server, () -> asking.answered(inquiry, Map.of(peer.name, result)));
      }
    });
  }

  private Reachability probe(SimulatedMachine from) {
    return world.answers(target, from) ? Reachability.ANSWERS : Reachability.SILENT;
  }
}

package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.controller.machine.LossDetector;
import java.time.Duration;
import java.util.List;

/** Feeds the real {@link LossDetector} of one server for one machine, and compares its verdict with the facts. */
final class SimulatedMonitor {
  static final long PROBE_MILLIS = 1_000;

  /** A verdict may outlast the machine's return by this much, if the server has stalled. */
  private static final long VERDICT_AGE_MAX_MILLIS = 3_500;

  /** Leaves five of the promised 30 s for evicting and replacing the pods. */
  private static final long DETECTION_MAX_MILLIS = 25_000;

  private static final Duration HEARTBEAT_PERIOD = Duration.ofSeconds(10);

  final SimulatedMachine server;
  final SimulatedMachine target;
  private final FailoverSimulation world;
  private final List<SimulatedMachine> peers;
  private LossDetector detector;
  private long lastAnswer;
  private long missedByServer = -1;
  private long missedByPeer = -1;
  /** The last time at which this server had a reason not to count the target as dead. */
  private long excused;
  private boolean peerHasAnswered;

  SimulatedMonitor(SimulatedMachine server, SimulatedMachine target, FailoverSimulation world) {
    this.server = server;
    this.target = target;
    this.world = world;
    peers = world.machines.stream().filter(each -> !each.equals(server) && !each.equals(target)).toList();
    detector = new LossDetector(server, () -> HEARTBEAT_PERIOD);
  }

  void restart() {
    detector = new LossDetector(server, () -> HEARTBEAT_PERIOD);
  }

  void heartbeat() {
    detector.recordHeartbeat();
    excused = world.now();
  }

  void elected() {
    detector.startListening();
    excused = world.now();
  }

  LossDetector detector() {
    return detector;
  }

  private boolean isLost() {
    return detector.loss().isPresent();
  }

  void step() {
    long now = world.now();
    if (!world.network.connects(target, server)) {
      missedByServer = now;
    }
    if (peers.stream().anyMatch(peer -> peer.isUp() && !world.network.connects(target, peer))) {
      missedByPeer = now;
    }
    if (server.isActive() && now % PROBE_MILLIS == 0) {
      var result = probe(server);
      if (result == Reachability.ANSWERS) {
        lastAnswer = now;
        peerHasAnswered = false;
      }
      detector.recordProbe(result);
      if (!peerHasAnswered || !world.has(PlantedBug.INQUIRY_ENDS_AT_SIGN_OF_LIFE)) {
        detector.inquiry().ifPresent(inquiry -> peers.forEach(peer -> ask(peer, inquiry, detector)));
      }
    }
    if (isLost() && (now - missedByServer > VERDICT_AGE_MAX_MILLIS || missedByPeer < lastAnswer)) {
      throw world.violation(target.name + " counts as dead although it answers");
    }
    if (!hasMeansToDetect() || world.machines.stream().anyMatch(this::reachesTarget)) {
      excused = now;
    } else if (now - excused > DETECTION_MAX_MILLIS && !isLost()) {
      throw world.violation(target.name + " does not count as dead although nobody reaches it");
    }
  }

  private boolean hasMeansToDetect() {
    return server.equals(world.leader()) && world.isLeading(world.term())
        && peers.stream().anyMatch(peer -> peer.isActive() && world.network.connects(peer, server));
  }

  private boolean reachesTarget(SimulatedMachine machine) {
    return !machine.equals(target) && world.network.connects(target, machine);
  }

  private void ask(SimulatedMachine peer, long inquiry, LossDetector asking) {
    world.network.send(server, peer, () -> {
      if (peer.isActive()) {
        var result = world.has(PlantedBug.PEERS_CONFIRM_WITHOUT_PROBING) ? Reachability.SILENT : probe(peer);
        world.network.send(peer, server, () -> {
          asking.recordPeerResult(inquiry, peer.name, result);
          if (result == Reachability.ANSWERS) { // it may have been delayed
            peerHasAnswered = true;
            excused = world.now();
          }
        });
      }
    });
  }

  private Reachability probe(SimulatedMachine from) {
    return world.network.connects(target, from) ? Reachability.ANSWERS : Reachability.SILENT;
  }
}

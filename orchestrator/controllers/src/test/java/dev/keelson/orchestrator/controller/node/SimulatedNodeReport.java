package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What an agent writes to its Node: whether it is ready, and which nodes it cannot reach over the pod network. */
final class SimulatedNodeReport {
  private static final long PROBES_MILLIS = 3_000;

  private final SimulatedMachine machine;
  private final FailoverSimulation world;
  private final SortedMap<String, Long> failingSince = new TreeMap<>();

  SimulatedNodeReport(SimulatedMachine machine, FailoverSimulation world) {
    this.machine = machine;
    this.world = world;
  }

  void restart() {
    failingSince.clear();
  }

  /** Probes the other nodes, and writes the Node if it differs from the result. */
  void correct(Node cached) {
    for (var peer : world.machines) {
      if (!world.network.connectsPods(machine, peer)) {
        failingSince.putIfAbsent(peer.name, world.now());
      } else if (!world.has(PlantedBug.PEER_STAYS_UNREACHABLE)) {
        failingSince.remove(peer.name);
      }
    }
    var unreachable = failingSince.entrySet().stream()
        .filter(each -> world.now() - each.getValue() >= PROBES_MILLIS && !world.has(PlantedBug.PEERS_ARE_NOT_REPORTED))
        .map(Map.Entry::getKey).collect(Collectors.joining(","));
    boolean ready = !machine.agent.isShuttingDown() || world.has(PlantedBug.SHUTDOWN_IS_NOT_ANNOUNCED);
    boolean isCurrent = cached.annotation(PeerReports.UNREACHABLE).equals(unreachable)
        && (ready ? PeerReports.isReady(cached) : Machines.isShuttingDown(cached));
    if (!isCurrent && world.hasApi(machine)) {
      machine.agent.request(
          () -> world.objects.change(Node.TYPE, machine.name, node -> write(node, ready, unreachable)), _ -> { });
    }
  }

  private void write(Node node, boolean ready, String unreachable) {
    var annotations = node.editMetadata().editAnnotations();
    annotations.put(PeerReports.LISTENING, PeerReports.bootMarker(node));
    annotations.put(PeerReports.UNREACHABLE, unreachable);
    var condition = ready ? new Condition("Ready", "True", "KubeletReady", "ready")
        : new Condition("Ready", "False", "KubeletNotReady", Machines.SHUTTING_DOWN);
    Conditions.put(node.editStatus(), condition, world.instant()).setLastHeartbeatTime(world.instant());
  }
}

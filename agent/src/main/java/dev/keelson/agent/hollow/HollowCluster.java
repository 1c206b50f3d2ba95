package dev.keelson.agent.hollow;

import dev.keelson.agent.node.Heartbeats;
import dev.keelson.agent.node.NodeInfo;
import dev.keelson.agent.pod.lifecycle.Loop;
import dev.keelson.agent.pod.lifecycle.StatusWriter;
import dev.keelson.agent.pod.lifecycle.Timers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Starts and stops a simulation of hollow nodes. Used by the thread that starts it. */
public final class HollowCluster implements AutoCloseable {
  /** The label of all hollow nodes, so that one watch can select them. */
  static final String LABEL = "hollow.keelson.dev/node";

  /** Selects all scheduled pods; the fleet ignores those of other nodes. */
  private static final Selection ASSIGNED = Selection.ofFields("spec.nodeName!=");

  private static final int NODES_PER_OCTET = 256;

  private final Deque<AutoCloseable> parts = new ArrayDeque<>();

  private HollowCluster() {}

  /**
   * Registers the nodes and runs the pods that are on them; returns when all are registered.
   *
   * @param random a thread-safe generator
   * @param onFatalError is called after an error that ends the simulation
   */
  public static HollowCluster start(ApiClient client, HollowSettings settings, InstantSource clock,
      RandomGenerator random, Consumer<Throwable> onFatalError) throws InterruptedException {
    var cluster = new HollowCluster();
    var infos = IntStream.rangeClosed(1, settings.nodes()).mapToObj(number -> info(settings, number)).toList();
    var fleet = cluster.fleet(client, settings, infos, clock, random, onFatalError);
    var heartbeats = cluster.add(Heartbeats.start(client, infos, settings.inFlightMax(), clock, random));
    heartbeats.awaitRegistered();
    var nodes = cluster.add(TypedInformer.start(client, Node.TYPE, new Selection("", LABEL, ""), random));
    nodes.listen((_, after) -> fleet.loop().post(() -> fleet.fleet().nodeChanged(after)));
    nodes.synced().join();
    var pods = cluster.add(TypedInformer.start(client, Pod.TYPE, ASSIGNED, random));
    pods.listen((before, after) -> fleet.loop().post(() -> fleet.fleet().podChanged(before, after)));
    var _ = pods.synced().thenRun(() -> fleet.loop().post(fleet.fleet()::onSynced));
    return cluster;
  }

  private record RunningFleet(Fleet fleet, Loop loop) {}

  private RunningFleet fleet(ApiClient client, HollowSettings settings, List<NodeInfo> infos, InstantSource clock,
      RandomGenerator random, Consumer<Throwable> onFatalError) {
    var events = add(EventWriter.start(client, clock));
    var reports = add(StatusWriter.start(client, settings.inFlightMax(), clock));
    var nodes = IntStream.range(0, infos.size()).mapToObj(i -> new HollowNode(infos.get(i), fallbackCidr(i),
        settings.events() ? events.recorder(new EventSource("kubelet", infos.get(i).name())) : EventRecorder.NONE))
        .toList();
    var timers = new Timers(clock.instant());
    var stored = add(WatchedKeys.start(client, random));
    var fleet = new Fleet(nodes, stored, timers, settings.latency(), random, reports::offer);
    var loop = add(new Loop(timers, clock, onFatalError));
    loop.begin(fleet::flush);
    return new RunningFleet(fleet, loop);
  }

  private static NodeInfo info(HollowSettings settings, int number) {
    var name = settings.prefix() + number;
    var address = "172.16." + number / NODES_PER_OCTET + "." + number % NODES_PER_OCTET;
    return new NodeInfo(name, List.of(address), settings.capacity(), Map.of(LABEL, "true"), HollowSettings.MACHINE);
  }

  /** Returns a node's fallback pod network, outside the usual service and pod CIDRs. */
  private static String fallbackCidr(int index) {
    return "10." + (128 + index / NODES_PER_OCTET) + "." + index % NODES_PER_OCTET + ".0/24";
  }

  private <T extends AutoCloseable> T add(T part) {
    parts.push(part);
    return part;
  }

  /** Stops the simulation. The nodes stay registered, and become NotReady after a while. */
  @Override
  public void close() {
    for (var part : parts) {
      try {
        part.close();
      } catch (Exception broken) {
        throw new IllegalStateException("cannot close " + part, broken);
      }
    }
    parts.clear();
  }
}

package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.deployment.DeploymentController;
import dev.keelson.orchestrator.controller.machine.LossDetector;
import dev.keelson.orchestrator.controller.machine.MachineStates;
import dev.keelson.orchestrator.controller.replica.ReplicaController;
import dev.keelson.orchestrator.controller.replica.ReplicaKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One term of a leader, which runs the real controllers. Time may pass during the requests for fencing, and another
 * leader may take over meanwhile.
 */
final class SimulatedLeader implements MachineStates {
  final SimulatedMachine machine;
  final long elected;
  private final FailoverSimulation world;
  private final SimulatedInformers informers;
  private final List<SimulatedLoop> loops;
  private Consumer<String> lossListener = _ -> { };
  private long staleUntil;

  SimulatedLeader(SimulatedMachine machine, FailoverSimulation world) {
    this.machine = machine;
    this.world = world;
    elected = world.now();
    informers = new SimulatedInformers(world.objects);
    var context = context(() -> { });
    loops = Stream.of(new FencingController(context(world::delayLeader), machine),
        new NodeLifecycleController(context), new TaintEvictionController(context),
        new MachineLossController(context, this), new PodNetworkLossController(context),
        new NodeShutdownController(context), new RebalanceController(context), new DeploymentController(context),
        new ReplicaController(ReplicaKind.REPLICA_SET, context))
        .map(controller -> new SimulatedLoop(controller, informers, world)).toList();
  }

  /** The simulation waits for a batch of requests, and one thread sends them in order. */
  private ControllerContext context(Runnable latency) {
    return new ControllerContext(new SimulatedClient(world, latency), informers, EventRecorder.NONE, world::instant,
        world.random, () -> Executors.newSingleThreadExecutor(Thread.ofVirtual().factory()));
  }

  void holdCache(long until) {
    staleUntil = until;
  }

  void step() {
    if (world.now() >= staleUntil) {
      informers.advanceTo(world.objects);
    }
    if (world.now() % SimulatedMonitor.PROBE_MILLIS == 0) {
      world.monitorsOf(machine).filter(each -> each.detector().loss().isPresent())
          .forEach(each -> lossListener.accept(each.target.name));
    }
    for (var loop : loops) {
      if (world.isLeading(this)) {
        loop.step();
      }
    }
  }

  private Optional<SimulatedMonitor> monitor(String node) {
    return world.monitorsOf(machine).filter(each -> each.target.name.equals(node)).findAny();
  }

  @Override
  public Optional<LossDetector.Loss> loss(String node) {
    return monitor(node).flatMap(each -> each.detector().loss());
  }

  @Override
  public boolean isSilent(String node) {
    return monitor(node).filter(each -> each.detector().isSilent()).isPresent();
  }

  @Override
  public void heartbeat(String node) {
    monitor(node).ifPresent(SimulatedMonitor::heartbeat);
  }

  @Override
  public void onLoss(Consumer<String> listener) {
    world.monitorsOf(machine).forEach(SimulatedMonitor::elected);
    lossListener = listener;
  }
}

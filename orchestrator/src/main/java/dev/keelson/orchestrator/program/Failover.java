package dev.keelson.orchestrator.program;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.controller.machine.MachineMonitor;
import dev.keelson.orchestrator.controller.node.MachineLossController;
import dev.keelson.orchestrator.controller.node.NodeShutdownController;
import dev.keelson.orchestrator.controller.node.PodNetworkLossController;
import dev.keelson.orchestrator.controller.node.RebalanceController;
import dev.keelson.orchestrator.program.controllers.ControllerRoster;
import dev.keelson.orchestrator.program.controllers.LocalAccounts;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.serving.lifecycle.Closer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags {@code --failover} and {@code --rebalance}, and what they start. */
final class Failover {
  private static final Logger LOG = LoggerFactory.getLogger(Failover.class);
  private static final String FAST = "fast";
  private static final String KUBERNETES = "kubernetes";

  @Option(names = "--failover", paramLabel = "MODE", defaultValue = KUBERNETES, converter = ModeConverter.class,
      description = "When endpoints and stateless pods leave a dead node: fast (within seconds, once another machine"
          + " confirms the loss) or kubernetes (after 50 seconds and 6 minutes) (default: ${DEFAULT-VALUE}).")
  String mode = KUBERNETES;

  @Option(names = "--rebalance", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true",
      description = "With --failover=fast, spread stateless replicas again after a node has returned (default: false).")
  boolean rebalance;

  /** In the fast mode, starts to monitor the machines, and adds the controllers that act on their loss. */
  ControllerRoster start(ControllerRoster roster, ServerPeers peers, Closer closer) {
    if (!mode.equals(FAST)) {
      if (rebalance) {
        LOG.warn("--rebalance has no effect with --failover={}; use --failover=fast, or --rebalance=false", mode);
      }
      return roster;
    }
    var monitor = closer.add(new MachineMonitor(peers, SystemTime.CLOCK));
    var extended = roster.with(new ControllerRoster.Entry(MachineLossController.NAME, "node-controller",
        "node-controller", context -> new MachineLossController(context, monitor)))
        .with(new ControllerRoster.Entry(PodNetworkLossController.NAME, "node-controller", "node-controller",
            PodNetworkLossController::new));
    var needed = List.of(MachineLossController.NAME, "node-lifecycle", "taint-eviction");
    if (!extended.enabled().stream().map(ControllerRoster.Entry::name).toList().containsAll(needed)) {
      // Not an error, because the mode may be inherited from the cluster.
      LOG.warn("--failover=fast has no effect on this server; add {} to --controllers", String.join(",", needed));
      return roster;
    }
    // This informer is separate from the controllers' pool, which would otherwise keep running on a former leader.
    var nodes = closer.add(TypedInformer.start(
        new LocalAccounts(peers.server()).program(), Node.TYPE, Selection.ALL, SystemRandom.seeded()));
    var _ = nodes.listen(monitor::nodeChanged); // ends with the informer
    var _ = nodes.listen(new ShutdownHandover(peers.members(), peers.servers(), nodes.lister())::nodeChanged);
    return withRebalance(extended.with(new ControllerRoster.Entry(
        NodeShutdownController.NAME, "node-controller", "node-controller", NodeShutdownController::new)));
  }

  private ControllerRoster withRebalance(ControllerRoster roster) {
    if (!rebalance) {
      return roster;
    }
    var extended = roster.with(new ControllerRoster.Entry(
        RebalanceController.NAME, "rebalance-controller", "rebalance-controller", RebalanceController::new));
    // Another program's ReplicaSet controller would delete each surge pod.
    var needed = List.of(RebalanceController.NAME, "replicaset");
    if (!extended.enabled().stream().map(ControllerRoster.Entry::name).toList().containsAll(needed)) {
      LOG.warn("--rebalance has no effect on this server; add {} to --controllers", String.join(",", needed));
      return roster;
    }
    return extended;
  }

  /** The value stays a text, because servers share it in that form. */
  static final class ModeConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      if (!text.equals(FAST) && !text.equals(KUBERNETES)) {
        throw new TypeConversionException("\"" + text + "\" is not a failover mode; use fast or kubernetes");
      }
      return text;
    }
  }
}

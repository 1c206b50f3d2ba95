package dev.keelson.orchestrator.controller.machine;

import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.liveness.HeartbeatSchedule;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the evidence for the {@link LossDetector} of each machine. Each machine has a worker "machine" that probes
 * it, and each request to a peer has a thread. The informer of nodes adds and removes machines; any thread may query.
 */
public final class MachineMonitor implements MachineStates, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MachineMonitor.class);

  /** The probe timeout for a responsive machine. It is short, because silence only starts an inquiry. */
  private static final Duration FIRST_PROBE_TIMEOUT = Duration.ofMillis(250);

  /** The timeout of further probes, which allows for the kernel's first retransmission. */
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(1_100);

  /** The probe interval for a machine that refuses connections, for example while its agent restarts. */
  private static final Duration PERIOD = Duration.ofSeconds(1);

  /** The probe interval for a machine that has been silent for a while. */
  private static final Duration SLOW_PERIOD = Duration.ofSeconds(2);

  /** Lengthens the time between inquiries when many machines are silent, so that their rate is bounded. */
  private static final Duration PAUSE_PER_SILENT_MACHINE = Duration.ofMillis(100);

  /** A loss of this age has already been handled, and is rechecked only rarely. */
  private static final Duration OLD_LOSS = Duration.ofMinutes(2);
  private static final Duration OLD_LOSS_PAUSE = Duration.ofSeconds(30);

  private static final int PEERS = 3;

  /** More peers probe a silent server, because the request also makes their agents switch to another server. */
  private static final int PEERS_FOR_SERVER = 50;

  private final Peers peers;
  private final Time time;
  private final Map<String, Machine> machines = new ConcurrentHashMap<>();
  private final AtomicInteger nodes = new AtomicInteger();
  private volatile Consumer<String> listener = _ -> {};

  private static final class Machine {
    final InetSocketAddress address;
    final LossDetector detector;
    final Worker worker;
    /** Peers that have not responded yet. */
    final Set<String> pendingPeers = ConcurrentHashMap.newKeySet();
    /** The last result of each peer, so that only changes are logged. */
    final Map<String, Reachability> results = new ConcurrentHashMap<>();
    volatile Node node;
    volatile boolean local;
    // The worker owns these.
    boolean isProbed;
    long inquiryDue;

    Machine(Node node, InetSocketAddress address, LossDetector detector, Function<Machine, Next> probe) {
      this.node = node;
      this.address = address;
      this.detector = detector;
      this.worker = Workers.SYSTEM.named("machine").build(() -> probe.apply(this));
    }
  }

  public MachineMonitor(Peers peers, Time time) {
    this.peers = peers;
    this.time = time;
  }

  /** Starts or stops monitoring a machine. The node informer calls it. */
  public void nodeChanged(Optional<Node> before, Optional<Node> after) {
    nodes.addAndGet((after.isPresent() ? 1 : 0) - (before.isPresent() ? 1 : 0));
    var node = after.or(() -> before).orElseThrow();
    var address = after.flatMap(Machines::endpoint);
    var known = machines.get(node.name());
    if (known != null) {
      if (address.equals(Optional.of(known.address))) {
        known.node = node;
        return;
      }
      machines.remove(node.name());
      known.worker.cancel();
    }
    if (address.isPresent()) {
      var detector = new LossDetector(time, () -> new HeartbeatSchedule(nodes.get()).period());
      var machine = new Machine(node, address.get(), detector, this::probe);
      machines.put(node.name(), machine);
      machine.worker.start();
    }
  }

  private Next probe(Machine machine) {
    if (!machine.isProbed) {
      if (peers.isThisMachine(machine.address.getAddress())) {
        machine.local = true;
        return Next.done();
      }
      machine.isProbed = true;
      machine.inquiryDue = time.monotonicNanos();
    }
    var detector = machine.detector;
    long began = time.monotonicNanos();
    peers.watch(machine.address, detector.isAnswering() ? FIRST_PROBE_TIMEOUT : PROBE_TIMEOUT, detector::recordProbe);
    var inquiry = detector.inquiry();
    if (inquiry.isEmpty()) {
      machine.results.clear();
      machine.inquiryDue = began;
    } else if (detector.isUrgent() ? !detector.isConfirmed() : began - machine.inquiryDue >= 0) {
      inquire(machine, inquiry.getAsLong());
      machine.inquiryDue = began + pauseAfterInquiry(detector).toNanos();
      notifyIfLost(machine);
    } else if (detector.isUrgent()) {
      notifyIfLost(machine);
    }
    return detector.isUrgent() ? Next.now()
        : Next.after((detector.isAnswering() ? PERIOD : SLOW_PERIOD).minusNanos(time.monotonicNanos() - began));
  }

  private Duration pauseAfterInquiry(LossDetector detector) {
    long silent = machines.values().stream().filter(other -> !other.detector.isAnswering()).count();
    var pause = PAUSE_PER_SILENT_MACHINE.multipliedBy(silent);
    return detector.isConfirmedFor(OLD_LOSS) ? pause.plus(OLD_LOSS_PAUSE) : pause;
  }

  private void inquire(Machine machine, long inquiry) {
    var node = machine.node;
    boolean warnsAgents = Machines.isServer(node) && machine.detector.isUrgent();
    var others = machines.values().stream().filter(other -> other.detector.isAnswering()).map(other -> other.node)
        .sorted(Comparator.comparing((Node other) -> !other.status().isTrue("Ready"))
            .thenComparing(other -> !Machines.isServer(other)))
        .toList();
    others.stream().limit(warnsAgents ? PEERS_FOR_SERVER : PEERS).map(Node::name)
        .forEach(peer -> queryPeer(machine, inquiry, peer, () -> peers.requestProbe(peer, node.name())));
    // The local agent may use the silent server too, but its result is no second opinion.
    machines.values().stream().filter(other -> other.local && warnsAgents).map(other -> other.node.name())
        .forEach(localNode -> queryPeer(machine, inquiry, localNode, () -> {
          var _ = peers.requestProbe(localNode, node.name());
          return Reachability.UNKNOWN;
        }));
    // With two servers and a witness, there may be no third agent. After a boot of all, the agents start last.
    if (others.isEmpty() || (machine.detector.needsMissedHeartbeat() && others.stream().limit(PEERS)
        .allMatch(other -> machine.results.get(other.name()) == Reachability.UNKNOWN))) {
      queryPeer(machine, inquiry, "the store's majority",
          () -> peers.isMemberDown(node) ? Reachability.SILENT : Reachability.UNKNOWN);
    }
  }

  private void queryPeer(Machine machine, long inquiry, String peer, Supplier<Reachability> request) {
    if (machine.pendingPeers.add(peer)) {
      Threads.start("inquiry", () -> {
        try {
          var result = request.get();
          if (machine.results.put(peer, result) != result) {
            LOG.info("Node {} does not respond to this server; result from {}: {}", machine.node.name(), peer, result);
          }
          machine.detector.recordPeerResult(inquiry, peer, result);
          notifyIfLost(machine);
        } finally {
          machine.pendingPeers.remove(peer);
        }
      });
    }
  }

  private void notifyIfLost(Machine machine) {
    if (machine.detector.loss().isPresent()) {
      listener.accept(machine.node.name());
    }
  }

  private Optional<LossDetector> detector(String node) {
    return Optional.ofNullable(machines.get(node)).map(machine -> machine.detector);
  }

  @Override
  public Optional<LossDetector.Loss> loss(String node) {
    return detector(node).flatMap(LossDetector::loss);
  }

  @Override
  public boolean isSilent(String node) {
    return detector(node).filter(LossDetector::isSilent).isPresent();
  }

  @Override
  public void heartbeat(String node) {
    detector(node).ifPresent(LossDetector::recordHeartbeat);
  }

  @Override
  public void onLoss(Consumer<String> listener) {
    machines.values().forEach(machine -> machine.detector.startListening());
    this.listener = listener;
  }

  @Override
  public void close() {
    machines.values().forEach(machine -> machine.worker.cancel());
  }
}

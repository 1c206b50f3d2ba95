package dev.keelson.agent.node;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.liveness.HeartbeatSchedule;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps nodes registered and renews their leases. A few workers named "heartbeats" serve any number of nodes, and only
 * one of them processes a node at a time. The public methods are for any thread.
 */
public final class Heartbeats implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);

  /** Short, so that a node is Ready within seconds after an outage, also if it has to try several servers. */
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(3));

  private static final Duration WAITING_PERIOD = Duration.ofSeconds(1);

  private final Map<String, NodeKeeper> keepers = new LinkedHashMap<>();
  private final Queue<String> unregistered;
  private final WorkQueue<String> due;
  private final List<Worker> workers = new ArrayList<>();
  private final CountDownLatch registered;
  /** The number of nodes in the cluster, according to the informer. */
  private final AtomicInteger clusterNodes = new AtomicInteger();
  private final InstantSource clock;
  private final RandomGenerator random;

  private Heartbeats(ApiClient client, List<LiveNode> nodes, Registration registration, LeaseWriter writer,
      InstantSource clock, RandomGenerator random) {
    nodes.forEach(node -> keepers.put(node.info().name(), new NodeKeeper(client, node, registration, writer, clock)));
    this.unregistered = new ConcurrentLinkedQueue<>(keepers.keySet());
    this.due = new WorkQueue<>(clock, BACKOFF);
    this.registered = new CountDownLatch(nodes.size());
    this.clock = clock;
    this.random = random;
  }

  /**
   * Starts heartbeats for hollow nodes, which run nothing and are always healthy.
   *
   * @param inFlightMax the maximum number of concurrent requests
   */
  public static Heartbeats start(ApiClient client, List<NodeInfo> nodes, int inFlightMax, InstantSource clock,
      RandomGenerator random) {
    return startAll(client, nodes.stream().map(LiveNode::hollow).toList(), Registration.ALWAYS, LeaseWriter.PLAIN,
        inFlightMax, clock, random);
  }

  /** Starts heartbeats for the local node. */
  public static Heartbeats start(ApiClient client, LiveNode node, Registration registration, LeaseWriter writer,
      InstantSource clock, RandomGenerator random) {
    return startAll(client, List.of(node), registration, writer, 1, clock, random);
  }

  private static Heartbeats startAll(ApiClient client, List<LiveNode> nodes, Registration registration,
      LeaseWriter writer, int inFlightMax, InstantSource clock, RandomGenerator random) {
    var heartbeats = new Heartbeats(client, nodes, registration, writer, clock, random);
    for (int i = 0; i < Math.min(inFlightMax, nodes.size()); i++) {
      heartbeats.registerNext();
      heartbeats.workers.add(Workers.SYSTEM.named("heartbeats").dieOnFailure()
          .build(heartbeats.due.drainTo(heartbeats::reportDue)));
    }
    heartbeats.workers.forEach(Worker::start);
    return heartbeats;
  }

  /** Nodes enter the queue one by one, so that the heartbeats of the first need not wait until thousands exist. */
  private void registerNext() {
    Optional.ofNullable(unregistered.poll()).ifPresent(due::add);
  }

  /** Waits until every node has been written once. */
  public void awaitRegistered() throws InterruptedException {
    registered.await();
  }

  /** Reports the status now, after a change, instead of with the next heartbeat. */
  public void reportNow() {
    keepers.keySet().forEach(due::add);
  }

  /** Renews the leases on the calling thread, in addition to the regular renewals. */
  public void renewNow() {
    try {
      keepers.values().forEach(NodeKeeper::renewIfPresent);
    } catch (Refusal | Unreachable failed) {
      LOG.warn("Failed to renew the node's lease; will retry: {}", failed.getMessage());
    }
  }

  /** Handles a Node event: reports at once if a node of this agent was created, deleted, resized or declared lost. */
  public void nodeChanged(Optional<Node> before, Optional<Node> after) {
    clusterNodes.addAndGet((after.isPresent() ? 1 : 0) - (before.isPresent() ? 1 : 0));
    after.or(() -> before).map(node -> keepers.get(node.name())).ifPresent(NodeKeeper::nodeChanged);
    after.or(() -> before).map(Node::name).filter(keepers::containsKey)
        .filter(_ -> !before.map(Heartbeats::capacity).equals(after.map(Heartbeats::capacity))
            || (after.filter(Machines::isLost).isPresent() && before.filter(Machines::isLost).isEmpty()))
        .ifPresent(due::add);
  }

  private static Map<String, String> capacity(Node node) {
    return node.status().capacity().texts();
  }

  private void reportDue(String name) {
    var keeper = keepers.get(name);
    if (keeper == null) {
      return;
    }
    boolean first = !keeper.isRegistered();
    try {
      var pace = new HeartbeatSchedule(Math.max(keepers.size(), clusterNodes.get()));
      keeper.reportDue(pace);
      due.forget(name);
      // In a small cluster, the first period differs between nodes, as with kubelets.
      due.addAfter(name, keeper.isWaiting() ? WAITING_PERIOD
          : first && !pace.isLarge() ? Duration.ofMillis(random.nextLong(pace.period().toMillis()))
          : pace.untilNext(name, clock.instant()));
      if (first && keeper.isRegistered()) {
        registered.countDown();
      }
    } catch (Refusal | Unreachable failed) {
      LOG.atWarn().addKeyValue("node", name).log("Failed to update node status: {}", failed.getMessage());
      due.addAfterFailure(name);
    } catch (RuntimeException broken) {
      LOG.atError().addKeyValue("node", name).setCause(broken).log("Failed to update the node; will retry");
      due.addAfterFailure(name);
    } finally {
      if (first) {
        registerNext();
      }
    }
  }

  @Override
  public void close() {
    due.close();
    workers.forEach(Worker::cancel);
  }
}

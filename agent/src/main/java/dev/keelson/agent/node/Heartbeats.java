package dev.keelson.agent.node;

import dev.keelson.agent.node.readiness.Worker;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.Backoff;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps nodes registered and renews their leases: a few workers for any number of nodes. A node is processed by one
 * worker at a time.
 */
public final class Heartbeats implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);

  /** A quarter of a lease, as kubelet. */
  static final Duration PERIOD = Duration.ofSeconds(NodeKeeper.LEASE_SECONDS / 4);

  /** Short, so that a node is Ready within seconds after an outage, also if it has to try several servers. */
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(3));

  private final Map<String, NodeKeeper> keepers = new LinkedHashMap<>();
  private final WorkQueue<String> due;
  private final List<Thread> workers = new ArrayList<>();
  private final CountDownLatch registered;
  private final RandomGenerator random;

  private Heartbeats(ApiClient client, List<LiveNode> nodes, Registration registration, LeaseWriter writer,
      InstantSource clock, RandomGenerator random) {
    nodes.forEach(node -> keepers.put(node.info().name(), new NodeKeeper(client, node, registration, writer, clock)));
    this.due = new WorkQueue<>(clock, BACKOFF);
    this.registered = new CountDownLatch(nodes.size());
    this.random = random;
  }

  /**
   * Begins, for nodes that run nothing and are always well.
   *
   * @param inFlightMax how many requests may be under way at a time
   */
  public static Heartbeats start(ApiClient client, List<NodeInfo> nodes, int inFlightMax, InstantSource clock,
      RandomGenerator random) {
    return startAll(client, nodes.stream().map(LiveNode::hollow).toList(), Registration.ALWAYS, LeaseWriter.PLAIN,
        inFlightMax, clock, random);
  }

  /** Begins, for the node that this program runs on. */
  public static Heartbeats start(ApiClient client, LiveNode node, Registration registration, LeaseWriter writer,
      InstantSource clock, RandomGenerator random) {
    return startAll(client, List.of(node), registration, writer, 1, clock, random);
  }

  private static Heartbeats startAll(ApiClient client, List<LiveNode> nodes, Registration registration,
      LeaseWriter writer, int inFlightMax, InstantSource clock, RandomGenerator random) {
    var heartbeats = new Heartbeats(client, nodes, registration, writer, clock, random);
    nodes.forEach(node -> heartbeats.due.add(node.info().name()));
    for (int i = 0; i < Math.min(inFlightMax, nodes.size()); i++) {
      heartbeats.workers.add(Worker.thread("heartbeats-" + i, heartbeats::work));
    }
    heartbeats.workers.forEach(Thread::start);
    return heartbeats;
  }

  /** Waits until every node has been written once. */
  public void awaitRegistered() throws InterruptedException {
    registered.await();
  }

  /** Something about the nodes has changed: reports it now instead of with the next beat. */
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

  /** For an informer of nodes: reports at once when one of these was created, deleted, resized or declared lost. */
  public void nodeChanged(Optional<Node> before, Optional<Node> after) {
    after.or(() -> before).map(Node::name).filter(keepers::containsKey)
        .filter(_ -> !before.map(Heartbeats::capacity).equals(after.map(Heartbeats::capacity))
            || (after.filter(Machines::isLost).isPresent() && before.filter(Machines::isLost).isEmpty()))
        .ifPresent(due::add);
  }

  private static Map<String, String> capacity(Node node) {
    return node.status().capacity().texts();
  }

  private void work() {
    try {
      for (var name = due.take(); name.isPresent(); name = due.take()) {
        reportDue(name.get());
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void reportDue(String name) {
    var keeper = keepers.get(name);
    if (keeper == null) {
      return;
    }
    boolean first = !keeper.isRegistered();
    try {
      keeper.reportDue();
      due.forget(name);
      // The first period differs between nodes; otherwise all would write in the same second.
      due.addAfter(name, first ? Duration.ofMillis(random.nextLong(PERIOD.toMillis())) : PERIOD);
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
      due.done(name);
    }
  }

  @Override
  public void close() {
    due.close();
    workers.forEach(Thread::interrupt);
  }
}

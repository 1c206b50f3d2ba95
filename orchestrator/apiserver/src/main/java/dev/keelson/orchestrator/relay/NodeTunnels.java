package dev.keelson.orchestrator.relay;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.client.tunnel.TunnelProtocol;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.serving.http.Tunnel;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tunnels that agents have opened to this server; see {@link TunnelProtocol}. Their requests end with the upgrade,
 * so an open tunnel holds no seat of a priority level. Thread-safe.
 */
public final class NodeTunnels {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTunnels.class);

  /** The limit per node. An agent may know this server by several URLs, and dead connections are noticed late. */
  private static final int CONTROLS_MAX = 8;

  private final Predicate<String> registered;
  private final Map<String, Deque<TunnelControl>> controls = new HashMap<>();
  private final Map<TunnelControl, InetAddress> sources = new HashMap<>();
  private final Map<String, Deque<CompletableFuture<Tunnel>>> waiting = new HashMap<>();
  private final Set<String> inUse = new HashSet<>();
  private final LongAdder dials = new LongAdder();
  private Consumer<String> listener = _ -> { };

  /** {@code registered} tests whether a Node of that name exists. */
  public NodeTunnels(Predicate<String> registered) {
    this.registered = registered;
  }

  /** Calls the listener for each node with a tunnel, now and on each new connection. It must not block. */
  public synchronized void onOpen(Consumer<String> listener) {
    this.listener = listener;
    controls.keySet().forEach(listener);
  }

  /** The source addresses of the node's control connections, the newest last. */
  public synchronized List<InetAddress> sources(String node) {
    return controls.getOrDefault(node, new ArrayDeque<>()).stream().map(each -> requireNonNull(sources.get(each)))
        .toList();
  }

  public List<Family> families() {
    return List.of(
        Family.gauge("keelson_node_tunnels", "Nodes that have a fallback tunnel to this server.", this::nodeCount),
        Family.counter("keelson_node_tunnel_dials_total", "Connections to agents that went through a tunnel.",
            dials::doubleValue));
  }

  private synchronized double nodeCount() {
    return controls.size();
  }

  public void acceptControl(ApiCall call) {
    var node = authorize(call);
    var control = new TunnelControl(call.upgrade(TunnelProtocol.UPGRADE));
    add(node, control, call.http().remoteAddress().getAddress());
    Threads.start("tunnel of " + node, () -> {
      try {
        control.run(TunnelProtocol.PING_INTERVAL, () -> registered.test(node));
      } finally {
        remove(node, control);
      }
    });
  }

  public void acceptStream(ApiCall call) {
    var node = authorize(call);
    if (!isAwaited(node)) {
      throw Refusals.expired("no request is waiting for a stream of node " + node);
    }
    deliver(node, call.upgrade(TunnelProtocol.UPGRADE));
  }

  /** Returns the node's name. An agent with {@code --kubeconfig} may have an administrator's credentials. */
  private String authorize(ApiCall call) {
    var node = call.query().text("node");
    var user = call.user();
    if (!user.isIn(Names.MASTERS) && !(user.isIn(Names.NODES) && user.name().equals(Names.NODE_PREFIX + node))) {
      throw Refusals.forbidden("", "nodes", node, "only the node itself can open its tunnel");
    }
    if (node.isEmpty() || !registered.test(node)) {
      throw Refusals.notFound("", "nodes", node);
    }
    if (!call.http().canUpgrade() || !call.http().header("upgrade").orElse("").equals(TunnelProtocol.NAME)) {
      throw Refusals.badRequest("an HTTP/1.1 upgrade to " + TunnelProtocol.NAME + " is required");
    }
    return node;
  }

  private synchronized void add(String node, TunnelControl control, InetAddress source) {
    sources.put(control, source);
    var all = controls.computeIfAbsent(node, _ -> new ArrayDeque<>());
    all.add(control);
    if (all.size() > CONTROLS_MAX) {
      all.remove().close();
    }
    // Repeat the pending stream requests, which may have been sent on a dead connection.
    waiting.getOrDefault(node, new ArrayDeque<>()).forEach(_ -> control.requestStream());
    listener.accept(node);
  }

  private synchronized void remove(String node, TunnelControl control) {
    removeFrom(controls, node, control);
    sources.remove(control);
    if (!isOpen(node)) {
      inUse.remove(node);
    }
  }

  private synchronized <T> void removeFrom(Map<String, Deque<T>> byNode, String node, T element) {
    var all = byNode.get(node);
    if (all != null && all.remove(element) && all.isEmpty()) {
      byNode.remove(node);
    }
  }

  private synchronized boolean isAwaited(String node) {
    return waiting.containsKey(node);
  }

  /** All streams of a node are alike, so the request that has waited longest gets it. */
  private synchronized void deliver(String node, Tunnel stream) {
    for (var request : waiting.getOrDefault(node, new ArrayDeque<>())) {
      if (request.complete(stream)) {
        return;
      }
    }
    stream.close();
  }

  synchronized boolean isOpen(String node) {
    return controls.containsKey(node);
  }

  /** Whether the last connection to the node went through its tunnel. */
  synchronized boolean isInUse(String node) {
    return inUse.contains(node);
  }

  synchronized void connected(Backend agent, boolean tunneled) {
    if (tunneled) {
      dials.increment();
    }
    if (tunneled && isOpen(agent.node()) && inUse.add(agent.node())) {
      LOG.info("Node {} does not respond at {}; using its tunnel", agent.node(), agent.authority());
    } else if (!tunneled && inUse.remove(agent.node())) {
      LOG.info("Node {} responds at {} again", agent.node(), agent.authority());
    }
  }

  /** Requests a stream on all control connections, since one may be dead or lead through a load balancer. */
  Tunnel stream(String node, Duration limit) throws IOException {
    var request = new CompletableFuture<Tunnel>();
    synchronized (this) {
      waiting.computeIfAbsent(node, _ -> new ArrayDeque<>()).add(request);
      controls.getOrDefault(node, new ArrayDeque<>()).forEach(TunnelControl::requestStream);
    }
    try {
      return request.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException failed) {
      if (!request.cancel(false)) {
        request.join().close();
      }
      if (failed instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IOException("node " + node + " has not opened a tunnel stream", failed);
    } finally {
      removeFrom(waiting, node, request);
    }
  }
}

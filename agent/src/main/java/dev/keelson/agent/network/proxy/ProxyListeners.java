package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.serving.metrics.Family;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps the proxy's ports open while the cluster uses it; otherwise another proxy needs them. Thread-safe. */
public final class ProxyListeners implements AutoCloseable {
  private final Supplier<Ports> opener;
  private Runnable unsubscribe = () -> { };
  private Optional<Ports> open = Optional.empty();
  private boolean closed;

  private record Ports(HealthPorts ofServices, ProxyPorts own) {}

  private ProxyListeners(Supplier<Ports> opener) {
    this.opener = opener;
  }

  /** Opens the ports as soon as the node is known. */
  public static ProxyListeners start(String nodeName, ProxySettings.Mode mode, ServiceProxy proxy,
      ServiceCache services, TypedInformer<Node> nodes, InstantSource clock, Supplier<List<Family>> metrics) {
    var key = ObjectKey.of(nodeName);
    var listeners = new ProxyListeners(() -> new Ports(HealthPorts.start(nodeName, services, proxy::isHealthy),
        ProxyPorts.open(mode, proxy::isHealthy, () -> nodes.lister().get(key), clock, metrics)));
    listeners.unsubscribe = nodes.listen((_, after) -> after.filter(node -> ObjectKey.of(node).equals(key))
        .ifPresent(node -> listeners.set(ClusterNetwork.of(node).serviceProxy())));
    return listeners;
  }

  private synchronized void set(boolean on) {
    if (!on) {
      open.ifPresent(ports -> {
        ports.ofServices().close();
        ports.own().close();
      });
      open = Optional.empty();
    } else if (open.isEmpty() && !closed) {
      open = Optional.of(opener.get());
    }
  }

  @Override
  public void close() {
    unsubscribe.run();
    synchronized (this) {
      closed = true;
      set(false);
    }
  }
}

package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceExternalTrafficPolicy;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Reports to load balancers whether this node has endpoints of a service with {@code externalTrafficPolicy: Local}, on
 * the service's {@code healthCheckNodePort}. Thread-safe.
 */
public final class HealthPorts implements AutoCloseable {
  private final String node;
  private final ServiceCache services;
  private final BooleanSupplier healthy;
  private final Map<ObjectKey, HealthPort> open = new HashMap<>();
  private Runnable unsubscribe = () -> { };

  private HealthPorts(String node, ServiceCache services, BooleanSupplier healthy) {
    this.node = node;
    this.services = services;
    this.healthy = healthy;
  }

  /**
   * Starts serving the health check node ports of services.
   *
   * @param healthy whether the service proxy's rules are up to date
   */
  public static HealthPorts start(String node, ServiceCache services, BooleanSupplier healthy) {
    var ports = new HealthPorts(node, services, healthy);
    ports.unsubscribe = services.listen(ports::updatePort);
    return ports;
  }

  private synchronized void updatePort(ObjectKey key) {
    int wanted = services.service(key).map(HealthPorts::port).orElse(0);
    var present = open.get(key);
    if (present != null && present.port() != wanted) {
      open.remove(key);
      present.close();
    }
    if (wanted != 0 && !open.containsKey(key)) {
      open.put(key, HealthPort.open(new InetSocketAddress(wanted), _ -> response(key)));
    }
  }

  private static int port(Service service) {
    var spec = service.spec();
    return spec.type() == ServiceType.LOAD_BALANCER
        && spec.externalTrafficPolicy() == ServiceExternalTrafficPolicy.LOCAL
        ? spec.healthCheckNodePort() : 0;
  }

  private HealthPort.Response response(ObjectKey key) {
    long localEndpoints = services.slices(key).stream().flatMap(slice -> slice.endpoints().stream())
        .filter(endpoint -> endpoint.nodeName().orElse("").equals(node)
            && endpoint.conditions().ready().orElse(true))
        .map(endpoint -> endpoint.addresses().stream().findFirst()).distinct().count();
    boolean works = healthy.getAsBoolean();
    return HealthPort.Response.json(localEndpoints > 0 && works, "X-Load-Balancing-Endpoint-Weight: " + localEndpoints
        + "\r\n", """
        {
        \t"service": {
        \t\t"namespace": "%s",
        \t\t"name": "%s"
        \t},
        \t"localEndpoints": %d,
        \t"serviceProxyHealthy": %b
        }""".formatted(key.namespace(), key.name(), localEndpoints, works));
  }

  @Override
  public synchronized void close() {
    unsubscribe.run();
    open.values().forEach(HealthPort::close);
    open.clear();
  }
}

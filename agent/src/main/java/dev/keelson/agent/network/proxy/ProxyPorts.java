package dev.keelson.agent.network.proxy;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Registry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Serves kube-proxy's two ports: health checks for cloud load balancers at 10256, and metrics and the proxy mode at
 * 127.0.0.1:10249. Opened and closed under the lock of {@link ProxyListeners}; each request has its own thread.
 */
public final class ProxyPorts implements AutoCloseable {
  private static final InetSocketAddress HEALTH = new InetSocketAddress(10_256);
  private static final InetSocketAddress STATUS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 10_249);

  /** Go's default time format. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSSSSSSS '+0000 UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The taint of a node that the cluster autoscaler is about to remove. */
  private static final String AUTOSCALER_TAINT = "ToBeDeletedByClusterAutoscaler";

  private final ProxySettings.Mode mode;
  private final BooleanSupplier healthy;
  private final Supplier<Optional<Node>> node;
  private final InstantSource clock;
  private final Supplier<List<Family>> metrics;
  private final List<HealthPort> open = new ArrayList<>();

  ProxyPorts(ProxySettings.Mode mode, BooleanSupplier healthy, Supplier<Optional<Node>> node,
      InstantSource clock, Supplier<List<Family>> metrics) {
    this.metrics = metrics;
    this.mode = mode;
    this.healthy = healthy;
    this.node = node;
    this.clock = clock;
  }

  /**
   * Opens both ports. One that another process uses, such as kube-proxy, is retried until it is free.
   *
   * @param healthy whether the service proxy's rules are up to date
   * @param node supplies this node's Node object
   */
  public static ProxyPorts open(ProxySettings.Mode mode, BooleanSupplier healthy,
      Supplier<Optional<Node>> node, InstantSource clock, Supplier<List<Family>> metrics) {
    var ports = new ProxyPorts(mode, healthy, node, clock, metrics);
    ports.open.add(HealthPort.open(HEALTH, ports::health));
    ports.open.add(HealthPort.open(STATUS, ports::status));
    return ports;
  }

  HealthPort.Response health(String path) {
    return switch (path) {
      case "/healthz" -> {
        boolean eligible = node.get().filter(ProxyPorts::isEligible).isPresent();
        yield health(healthy.getAsBoolean() && eligible, ", \"nodeEligible\": " + eligible);
      }
      case "/livez" -> health(healthy.getAsBoolean(), "");
      default -> HealthPort.Response.text("404 Not Found", "404 page not found\n");
    };
  }

  private HealthPort.Response health(boolean isHealthy, String more) {
    var now = TIME.format(clock.instant());
    return HealthPort.Response.json(
        isHealthy, "", "{\"lastUpdated\": \"%s\",\"currentTime\": \"%s\"%s}".formatted(now, now, more));
  }

  private static boolean isEligible(Node node) {
    return !node.isDeleting()
        && node.spec().taints().stream().noneMatch(taint -> taint.key().equals(AUTOSCALER_TAINT));
  }

  HealthPort.Response status(String path) {
    return switch (path) {
      case "/metrics" -> new HealthPort.Response("200 OK", "Content-Type: " + Registry.CONTENT_TYPE + "\r\n",
          new String(new Registry(metrics.get()).render(), StandardCharsets.UTF_8));
      case "/proxyMode" -> HealthPort.Response.text("200 OK", mode.name().toLowerCase(Locale.ROOT));
      case "/healthz" -> HealthPort.Response.text("200 OK", "ok");
      default -> HealthPort.Response.text("404 Not Found", "404 page not found\n");
    };
  }

  @Override
  public void close() {
    open.forEach(HealthPort::close);
  }
}

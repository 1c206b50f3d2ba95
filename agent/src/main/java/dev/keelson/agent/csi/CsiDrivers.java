package dev.keelson.agent.csi;

import dev.keelson.agent.metrics.Timer;
import dev.keelson.agent.plugin.Plugin;
import dev.keelson.agent.plugin.PluginHandler;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.serving.metrics.Family;
import io.grpc.Status;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The registered CSI drivers of a node. Thread-safe. A worker "CSI driver" for each updates its attach limit. */
public final class CsiDrivers implements PluginHandler, AutoCloseable {
  /** The type with which drivers register. */
  public static final String PLUGIN_TYPE = "CSIPlugin";

  /** Kubelet's histogram buckets for volume operations, in seconds. */
  public static final List<Double> BUCKETS =
      List.of(0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 15.0, 25.0, 50.0, 120.0, 300.0, 600.0);

  private static final Logger LOG = LoggerFactory.getLogger(CsiDrivers.class);

  /** How often a CSIDriver without {@code nodeAllocatableUpdatePeriodSeconds} is read again. */
  private static final Duration SETTINGS_PERIOD = Duration.ofMinutes(1);

  private final ApiClient client;
  private final InstantSource clock;
  private final NodeReporter reporter;
  private final Consumer<String> onRegistered;
  private final Timer durations = new Timer("csi_operations_seconds", "Duration of calls to CSI drivers.", BUCKETS,
      "driver_name", "method_name", "grpc_status_code", "migrated");

  /** The registered instances, the newest last. A driver has two during an upgrade. */
  private final List<Instance> instances = new CopyOnWriteArrayList<>();

  private final class Instance {
    final Plugin plugin;
    final Worker limitPoller = Workers.SYSTEM.named("CSI driver").build(this::pollLimit);
    volatile DriverInfo info;
    /** Only the worker {@link #limitPoller} uses this field. */
    private Optional<Duration> period = Optional.empty();

    Instance(Plugin plugin, DriverInfo info) {
      this.plugin = plugin;
      this.info = info;
    }

    /** Queries the driver's attach limit as often as its CSIDriver asks for. */
    private Next pollLimit() {
      if (period.isPresent()) {
        updateLimit(plugin.name());
      }
      period = updatePeriod(plugin.name());
      return Next.after(period.orElse(SETTINGS_PERIOD));
    }
  }

  /** @param onRegistered called with the name of each driver that registers */
  public CsiDrivers(ApiClient client, String node, InstantSource clock, Consumer<String> onRegistered) {
    this.client = client;
    this.clock = clock;
    this.onRegistered = onRegistered;
    this.reporter = new NodeReporter(client, node, this::newest, clock);
  }

  /** Starts to write to the API, as soon as {@link #nodeChanged} has seen the Node. */
  public void start() {
    reporter.start();
  }

  /** Handles an event of the Node informer. */
  public void nodeChanged(Optional<Node> before, Optional<Node> after) {
    reporter.nodeChanged(before, after);
  }

  public VolumesInUse inUse() {
    return reporter.inUse();
  }

  @Override
  public Optional<String> register(Plugin plugin) {
    if (plugin.name().isEmpty()) {
      return Optional.of("the driver has no name");
    }
    if (plugin.versions().stream().noneMatch(version -> version.matches("v?1(\\..*)?"))) {
      return Optional.of("none of the driver's CSI versions " + plugin.versions() + " is supported; use CSI 1.x");
    }
    Instance instance;
    try {
      instance = new Instance(plugin, query(plugin));
    } catch (CsiFailure failed) {
      var reason = "NodeGetInfo at " + plugin.endpoint() + " failed: " + failed.text();
      if (!failed.isFinal()) { // The registry tries again: a registrar may be faster than its driver.
        throw Status.UNAVAILABLE.withDescription(reason).asRuntimeException();
      }
      return Optional.of(reason);
    }
    instances.add(instance);
    var refusal = reporter.writeNow(plugin.name());
    if (refusal.isPresent()) {
      deregister(plugin);
    } else {
      instance.limitPoller.start();
      onRegistered.accept(plugin.name());
    }
    return refusal;
  }

  @Override
  // A driver that restarts registers an equal plugin, possibly before the old one is deregistered.
  @SuppressWarnings("ReferenceEquality")
  public void deregister(Plugin plugin) {
    instances.stream().filter(instance -> instance.plugin == plugin).findFirst().ifPresent(instance -> {
      instances.remove(instance);
      instance.limitPoller.cancel();
    });
    reporter.driverRemoved();
  }

  private DriverInfo query(Plugin plugin) throws CsiFailure {
    try (var driver = new DriverClient(plugin, false, durations, clock)) {
      return DriverInfo.query(plugin.name(), driver);
    }
  }

  private Optional<Duration> updatePeriod(String driver) {
    try {
      return client.find(CSIDriver.TYPE, ObjectKey.of(driver))
          .map(found -> Duration.ofSeconds(found.spec().nodeAllocatableUpdatePeriodSeconds().orElse(0)))
          .filter(Duration::isPositive);
    } catch (Refusal | Unreachable failed) {
      return Optional.empty();
    }
  }

  /** Queries the driver's attach limit, and writes it to the CSINode if it has changed. */
  public void updateLimit(String driver) {
    try {
      var instance = instance(driver);
      var info = query(instance.plugin);
      if (!info.equals(instance.info)) {
        instance.info = info;
        reporter.writeNow(driver).ifPresent(reason -> LOG.warn("Failed to update the CSINode: {}", reason));
      }
    } catch (CsiFailure failed) {
      LOG.warn("Failed to update the attach limit of the CSI driver {}: {}", driver, failed.text());
    }
  }

  private Collection<DriverInfo> newest() {
    var byName = new HashMap<String, DriverInfo>();
    instances.forEach(instance -> byName.put(instance.plugin.name(), instance.info));
    return byName.values();
  }

  private Optional<Instance> find(String driver) {
    return instances.stream().filter(instance -> instance.plugin.name().equals(driver)).reduce((_, newer) -> newer);
  }

  public boolean isRegistered(String driver) {
    return find(driver).isPresent();
  }

  /** Throws unless the driver is registered. */
  public Plugin require(String driver) throws CsiFailure {
    return instance(driver).plugin;
  }

  private Instance instance(String driver) throws CsiFailure {
    return find(driver).orElseThrow(() -> new CsiFailure("driver name " + driver
        + " not found in the list of registered CSI drivers; check that its node plugin runs on this node"));
  }

  /** Connects to a driver. {@code migrated} is a metric label: whether the volume was translated from another type. */
  public DriverClient connect(String driver, boolean migrated) throws CsiFailure {
    return new DriverClient(require(driver), migrated, durations, clock);
  }

  public Family metrics() {
    return durations.family();
  }

  @Override
  public void close() {
    reporter.close();
    instances.forEach(instance -> instance.limitPoller.cancel());
  }
}

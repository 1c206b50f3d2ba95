package dev.keelson.agent.device.plugin;

import dev.keelson.agent.metrics.LabelledCounter;
import dev.keelson.agent.node.DeviceCount;
import dev.keelson.agent.plugin.Plugin;
import dev.keelson.agent.plugin.PluginHandler;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registered device plugins of a node, and the devices that they list.
 *
 * <p>Thread-safe. The monitor guards every change; readers use an immutable snapshot and never block. Each plugin has a
 * thread that receives its device lists. The worker "device timer" ends grace periods and runs the listeners. Neither a
 * call to a plugin nor a listener runs under the monitor.
 */
public final class DevicePlugins implements PluginHandler, AutoCloseable {
  /** The type with which device plugins register in the plugin registry. */
  public static final String PLUGIN_TYPE = "DevicePlugin";

  private static final Logger LOG = LoggerFactory.getLogger(DevicePlugins.class);
  private static final String VERSION = "v1beta1";
  private static final int RESOURCES_MAX = 256;
  /** Keeps a flapping plugin from flooding the API. */
  private static final Duration NOTIFY_INTERVAL_MIN = Duration.ofMillis(200);

  private final Timeouts timeouts;
  private final ResourceNames names;
  private final LabelledCounter registrations =
      new LabelledCounter("kubelet_device_plugin_registration_total", "Registrations of device plugins.",
          "resource_name");
  private final Worker worker = Workers.SYSTEM.named("device timer").firstWhenWoken()
      .atMostEvery(NOTIFY_INTERVAL_MIN).build(this::notifyListeners);
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /** An immutable snapshot of the resources, by name. */
  private volatile Map<String, Resource> resources = Map.of();
  /** The plugin instance that registered last, by resource. It may not have listed its devices yet. */
  private final Map<String, PluginConnection> connections = new HashMap<>();
  /** The timers that end grace periods, by resource. */
  private final Map<String, Worker.Timer> expiries = new HashMap<>();
  private boolean closed;

  /**
   * The limits of waiting for plugins.
   *
   * @param call how long a plugin may take to respond
   * @param grace how long the devices of a stopped plugin stay in the node's capacity
   */
  public record Timeouts(Duration call, Duration grace) {
    /** Kubelet's values, although kubelet applies the call timeout only to PreStartContainer. */
    public static final Timeouts DEFAULT = new Timeouts(Duration.ofSeconds(30), Duration.ofMinutes(5));
  }

  /** @param directory where the names of the resources are recorded; created with the first name */
  public DevicePlugins(Path directory, Timeouts timeouts) throws IOException {
    this.timeouts = timeouts;
    this.names = new ResourceNames(directory);
    names.read().forEach(this::remember);
    worker.start();
  }

  /** Adds a listener, which runs on the worker after devices, their health or their plugin have changed. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  private Next notifyListeners() {
    for (var listener : listeners) {
      try {
        listener.run();
      } catch (RuntimeException failed) {
        LOG.error("Failed to report a change of devices", failed);
      }
    }
    return Next.idle();
  }

  @Override
  public Optional<String> register(Plugin plugin) {
    var name = plugin.name();
    if (!plugin.versions().contains(VERSION)) {
      return Optional.of("requested API version \"" + String.join(", ", plugin.versions())
          + "\" is not supported by kubelet. Supported version is [\"" + VERSION + "\"]");
    }
    if (!ResourceNames.isValid(name)) {
      return Optional.of("the ResourceName \"" + name + "\" is invalid");
    }
    try {
      return startWatching(new PluginConnection(plugin, timeouts.call()));
    } catch (AllocationFailure unreachable) {
      return Optional.of(unreachable.text());
    }
  }

  private synchronized Optional<String> startWatching(PluginConnection plugin) {
    var name = plugin.resource();
    if (closed || (!connections.containsKey(name) && !resources.containsKey(name)
        && Math.max(connections.size(), resources.size()) >= RESOURCES_MAX)) {
      plugin.close();
      return Optional.of(closed ? "the agent is stopping" : "a node can have at most " + RESOURCES_MAX + " resources");
    }
    Optional.ofNullable(connections.get(name))
        .ifPresent(former -> disconnect(former, "another instance has registered"));
    connections.put(name, plugin);
    registrations.of(name).increment();
    Threads.start("device plugin", () -> disconnect(plugin, plugin.watch(devices -> onDeviceList(plugin, devices))));
    return Optional.empty();
  }

  @Override
  public synchronized void deregister(Plugin plugin) {
    Optional.ofNullable(connections.get(plugin.name())).filter(current -> current.belongsTo(plugin))
        .ifPresent(current -> disconnect(current, "it has left the plugin registry"));
  }

  private synchronized void onDeviceList(PluginConnection plugin, Map<String, Resource.Device> devices) {
    var name = plugin.resource();
    if (plugin.equals(connections.get(name))) {
      if (!resources.containsKey(name)) {
        names.add(name);
      }
      put(new Resource(name, Optional.of(plugin), devices, false));
    }
  }

  private synchronized void disconnect(PluginConnection plugin, String cause) {
    var name = plugin.resource();
    if (connections.remove(name, plugin)) {
      LOG.warn("Disconnected from the device plugin of {}: {}", name, cause);
      plugin.close();
      find(name).filter(resource -> resource.plugin().isPresent()).map(Resource::withoutPlugin).ifPresent(this::put);
      if (!resources.containsKey(name)) {
        registrations.remove(name);
      }
    }
  }

  /** Adds a resource that had a plugin before this process started. */
  synchronized void remember(String name) {
    if (!resources.containsKey(name)) {
      names.add(name);
      put(Resource.remembered(name));
    }
  }

  /** The caller holds the monitor. */
  private void put(Resource resource) {
    var name = resource.name();
    var next = new HashMap<>(resources);
    if (resource.equals(next.put(name, resource))) {
      return;
    }
    resources = Map.copyOf(next);
    var obsolete = resource.plugin().isEmpty() && !resource.expired()
        ? expiries.put(name, worker.after(timeouts.grace(), () -> expire(resource))) : expiries.remove(name);
    if (obsolete != null) {
      obsolete.cancel();
    }
    worker.wake();
  }

  // While the timer waited for the monitor, the plugin may have returned and stopped again, leaving an equal resource.
  @SuppressWarnings("ReferenceEquality")
  private synchronized void expire(Resource resource) {
    if (!closed && resources.get(resource.name()) == resource) {
      put(resource.asExpired());
    }
  }

  /** Forgets each expired resource that the node shows without capacity, so that its name is free for other uses. */
  void forgetExpired(Node node, Predicate<String> inUse) {
    for (var resource : resources.values()) {
      var name = resource.name();
      if (resource.expired() && node.status().capacity().texts().getOrDefault(name, "0").equals("0")
          && !inUse.test(name)) {
        forget(resource);
      }
    }
  }

  private synchronized void forget(Resource resource) {
    var next = new HashMap<>(resources);
    if (next.remove(resource.name(), resource)) {
      resources = Map.copyOf(next);
      names.remove(resource.name());
      registrations.remove(resource.name());
    }
  }

  Optional<Resource> find(String name) {
    return Optional.ofNullable(resources.get(name));
  }

  boolean isEmpty() {
    return resources.isEmpty();
  }

  Timeouts timeouts() {
    return timeouts;
  }

  /** Returns the device counts for the node's status, by resource. */
  public Map<String, DeviceCount> counts() {
    var counts = new HashMap<String, DeviceCount>();
    resources.forEach((name, resource) -> counts.put(name, resource.count()));
    return counts;
  }

  /** Returns the IDs of the healthy devices, allocated or not, by resource. */
  public Map<String, List<String>> healthy() {
    var healthy = new TreeMap<String, List<String>>();
    resources.forEach((name, resource) -> healthy.put(name, resource.healthy()));
    return healthy;
  }

  public List<Long> numaNodes(String resource, String id) {
    return find(resource).map(found -> found.devices().get(id)).map(Resource.Device::numaNodes).orElse(List.of());
  }

  public List<Family> families() {
    return List.of(registrations.family());
  }

  @Override
  public synchronized void close() {
    closed = true;
    worker.cancel();
    connections.values().forEach(PluginConnection::close);
    connections.clear();
  }
}

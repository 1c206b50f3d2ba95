package dev.keelson.agent.program;

import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.baseline.Baseline;
import dev.keelson.agent.linux.baseline.Baseline.Scope;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.TableRemoval;
import dev.keelson.agent.network.podnetwork.KernelDefaults;
import dev.keelson.agent.network.podnetwork.NetworkRemoval;
import dev.keelson.agent.network.podnetwork.PodNetwork;
import dev.keelson.agent.network.proxy.IptablesRemoval;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.plugin.PodsMount;
import dev.keelson.agent.runtime.containerd.ContainerdRemoval;
import dev.keelson.agent.runtime.gc.LogLinks;
import dev.keelson.base.Causes;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the machine's state before the agent changes it, so that {@link NodeReset} can restore it. */
record NodeBaseline(Baseline stored) {
  static final Path RUN = Path.of("/run/keelson");
  /** A link to the data directory of the last agent, which may have been started without a configuration file. */
  static final Path DATA_LINK = RUN.resolve("agent-data");
  static final List<Path> LOG_DIRECTORIES = List.of(NodeAgent.LOGS, LogLinks.of(NodeAgent.LOGS).directory());
  /** Paths that a node creates unless another program has, children first. */
  private static final List<Path> SHARED_PATHS = Stream.of(LOG_DIRECTORIES, NetworkRemoval.SHARED_DIRECTORIES,
      ContainerdRemoval.SHARED_DIRECTORIES,
      List.of(NodeNetworking.CNI_CONFIG_DIR, Path.of("/etc/cni"), IptablesRemoval.LOCK)).flatMap(List::stream).toList();
  private static final Logger LOG = LoggerFactory.getLogger(NodeBaseline.class);
  private static final String PATHS = "paths";
  private static final String KERNEL = "kernelSettings";
  private static final String RULES = "rules";
  private static final String DNS = "dnsAddresses";
  private static final String RUNTIMES = "otherRuntimes";

  static NodeBaseline read(Path data) throws IOException {
    return new NodeBaseline(Baseline.read(data, Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id"))
        .getFirst()));
  }

  static PodsMount podsMount() {
    return new PodsMount(new NativeLinux(), PluginDirectories.DEFAULT, RUN.resolve("mounts"));
  }

  /** Must run before the agent changes anything. Existing records are kept. */
  static void record(AgentSettings settings) throws IOException, InterruptedException {
    try {
      update(settings);
    } catch (IOException failed) {
      // The agent must start on a full disk, because it is what frees space. A damaged record is kept, because a new
      // one would take the agent's own changes for the machine's original state.
      LOG.warn("Failed to record the machine's state for \"keelson reset\": {}", Causes.of(failed));
    }
    Files.createDirectories(RUN);
    Files.deleteIfExists(DATA_LINK);
    Files.createSymbolicLink(DATA_LINK, settings.data());
  }

  private static void update(AgentSettings settings) throws IOException, InterruptedException {
    var baseline = read(settings.data());
    var stored = baseline.stored;
    if (!stored.has(Scope.DISK)) {
      stored.put(Scope.DISK, PATHS, paths(false));
    }
    if (!stored.has(Scope.BOOT)) {
      stored.put(Scope.BOOT, PATHS, paths(true));
      stored.put(Scope.BOOT, KERNEL, KernelDefaults.HOST.read());
      stored.put(Scope.BOOT, RULES, rules());
    }
    IpSyntax.parse(settings.cluster().dns()).ifPresent(address -> baseline.add(DNS, address.getHostAddress()));
    settings.runtime().ifPresent(socket -> baseline.add(RUNTIMES, socket.toString()));
    stored.write(settings.data());
  }

  private void add(String name, String value) {
    var values = new TreeSet<>(stored.list(Scope.DISK, name));
    values.add(value);
    stored.put(Scope.DISK, name, values);
  }

  private static List<String> paths(boolean bootScope) throws IOException {
    var paths = new ArrayList<>(SHARED_PATHS);
    paths.addAll(PluginDirectories.DEFAULT.paths());
    for (var directory : PodNetwork.isConfigured(NodeNetworking.CNI_CONFIG_DIR) ? List.<Path>of() : LOG_DIRECTORIES) {
      paths.addAll(OwnedFiles.entries(directory)); // on an existing node, the logs are the agent's own
    }
    return paths.stream().filter(path -> scope(path).equals(Scope.BOOT) == bootScope)
        .filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS)).map(Path::toString).toList();
  }

  private static Scope scope(Path path) {
    return path.startsWith("/run") ? Scope.BOOT : Scope.DISK;
  }

  private static List<String> rules() throws IOException, InterruptedException {
    if (Files.exists(NodeNetworking.DNS_HANDOVER) || Files.exists(NodeAgent.CONTAINERD_STATE)) {
      return List.of(); // the rules are from an agent of an earlier release
    }
    try {
      return TableRemoval.present(Tools.HOST);
    } catch (ToolFailure unusable) {
      return List.of(); // the parts that need nft report it
    }
  }

  boolean exists() {
    return stored.has(Scope.DISK);
  }

  /** Returns the shared paths that are known not to have existed before the node, children first. */
  List<Path> newPaths() {
    return SHARED_PATHS.stream().filter(path -> stored.has(scope(path)) && !existedBefore(path)).toList();
  }

  /** Whether the path existed before the node. */
  boolean existedBefore(Path path) {
    return stored.list(scope(path), PATHS).contains(path.toString());
  }

  /** Whether an agent has run since the machine booted. */
  boolean ranSinceBoot() {
    return stored.has(Scope.BOOT);
  }

  Map<String, String> kernelSettings() {
    return stored.map(Scope.BOOT, KERNEL);
  }

  List<String> formerRules() {
    return stored.list(Scope.BOOT, RULES);
  }

  List<String> dnsAddresses() {
    return stored.list(Scope.DISK, DNS);
  }

  List<Path> otherRuntimes() {
    return stored.list(Scope.DISK, RUNTIMES).stream().map(Path::of).toList();
  }
}

package dev.keelson.localcluster;

import dev.keelson.localcluster.machine.Processes;
import dev.keelson.localcluster.machine.SavedSettings;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Scripts;
import dev.keelson.localcluster.plan.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A cluster that {@code keelson up} has created, running or not. Its methods read files, and use no network. */
public record LocalCluster(Layout layout) {
  /**
   * A node, or a bare member in a cluster with hollow nodes.
   *
   * @param clientUrl the loopback URL of the etcd API
   * @param apiUrl the loopback URL of the Kubernetes API
   * @param pid the top process of the node or member; empty if it is not running
   */
  public record Node(String name, String member, String address, String clientUrl, String apiUrl, OptionalLong pid) {
    public boolean isRunning() {
      return pid.isPresent();
    }
  }

  /** Finds the cluster in the given directory, or else in a default one. */
  public static Optional<LocalCluster> find(Optional<Path> given) {
    var directory = Directories.forReading(given);
    return SavedSettings.read(directory).map(settings -> new LocalCluster(new Layout(directory, settings)));
  }

  /** The installed tree, with bin/ and lib/. */
  public static Path home() {
    return Path.of(System.getProperty("keelson.home", "")).toAbsolutePath();
  }

  public Path directory() {
    return layout.directory();
  }

  /** Whether the cluster has real nodes, and not only hollow ones. */
  public boolean hasContainers() {
    return layout.hasContainers();
  }

  public List<Node> nodes() {
    return layout.indexes().stream().map(i -> new Node(layout.processName(i), Layout.member(i),
        hasContainers() ? layout.ipv4().node(i) : "127.0.0.1", layout.clientUrl(i), layout.apiUrl(i),
        Processes.find(layout, layout.processName(i)))).toList();
  }

  /** Returns the admin kubeconfig of the first running member. Only the user who started the cluster can read it. */
  public Path kubeconfig() {
    var nodes = nodes();
    return layout.kubeconfig(layout.indexes().stream().filter(i -> nodes.get(i).isRunning()).findFirst().orElse(0));
  }

  /** Returns the admin kubeconfig of each member. */
  public List<Path> kubeconfigs() {
    return layout.indexes().stream().map(layout::kubeconfig).toList();
  }

  /** The node's own files: lib/ is its /var/lib, log/ its /var/log. */
  public Path disk(Node node) {
    return layout.file(node.name());
  }

  /** Returns the host PID of a running node's init process. */
  public OptionalLong initPid(Node node) {
    return hasContainers() ? Processes.initPid(layout, node.name()) : OptionalLong.empty();
  }

  /** The command line with which root runs a command in a node; for an empty command, a shell. */
  public List<String> commandIn(Node node, List<String> command) {
    return Scripts.enterCommand(layout, home(), node.name(), command);
  }

  /** The storage of the docker-registry, if the cluster has one instead of the built-in registry. */
  public Optional<Path> registryStorage() {
    return layout.settings().find(Setting.REGISTRY_STORAGE).map(Path::of);
  }
}

package dev.keelson.localcluster.plan;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.client.join.JoinToken;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The names, ports and files of a local cluster. Nodes and members count from 0.
 *
 * @param directory the absolute path of the cluster's directory
 */
public record Layout(Path directory, Settings settings) {
  public static final int NODES_MAX = 3;

  /** The file with the uids of the users who have run {@code sudo keelson up}. */
  public static final String STORE_ADMINS = "store-admins";
  /** Used relative to the cluster's directory, whose path may be too long for a socket. */
  public static final String STORE_ADMINS_SOCKET = "store-admins.sock";
  /** Marks that bare members use peer TLS. Members created by earlier releases cannot switch to it. */
  static final String PEER_TLS = "peer-tls";

  /** The process that forwards ports and serves the registry proxy; also the name of its pid file and log. */
  public static final String FORWARDER = "forwarder";
  public static final String REGISTRY = "registry";
  public static final String HOLLOW = "hollow";

  /** The namespace with the bridge, and the cgroup of the programs that run beside the nodes. */
  static final String HUB = "hub";

  /** The ports of etcd's Procfile. */
  private static final List<Integer> CLIENT_PORTS = List.of(2379, 22_379, 32_379);
  private static final List<Integer> API_PORTS = List.of(6443, 16_443, 26_443);

  public static String node(int index) {
    return "node" + (index + 1);
  }

  public static String member(int index) {
    return "m" + (index + 1);
  }

  /** Returns the name that is part of every namespace, cgroup, interface and table, so they are found without files. */
  public String name() {
    var digest = Sha256.of(directory.toString());
    return "k" + HexFormat.of().formatHex(digest).substring(0, 5);
  }

  /** Returns the name of the network namespace and the cgroup of a node or the hub. */
  public String name(String part) {
    return name() + "-" + part;
  }

  public List<Integer> indexes() {
    return IntStream.range(0, settings.number(Setting.NODES)).boxed().toList();
  }

  public boolean hasContainers() {
    return settings.is(Setting.CONTAINERS);
  }

  /** The name of the process that holds a member: its node, if it has one. */
  public String processName(int index) {
    return hasContainers() ? node(index) : member(index);
  }

  public Addresses ipv4() {
    return Addresses.ipv4(settings.get(Setting.NETWORK));
  }

  Addresses ipv6() {
    return Addresses.ipv6(settings.get(Setting.NETWORK));
  }

  List<Addresses> families(boolean hasIpv6) {
    return hasIpv6 ? List.of(ipv4(), ipv6()) : List.of(ipv4());
  }

  public int clientPort(int index) {
    return hasPortBase() ? settings.number(Setting.PORT_BASE) + 10 * index : CLIENT_PORTS.get(index);
  }

  int peerPort(int index) {
    return clientPort(index) + 1;
  }

  public int apiPort(int index) {
    return hasPortBase() ? clientPort(index) + 2 : API_PORTS.get(index);
  }

  public int proxyPort() {
    return clientPort(0) + 3;
  }

  /** The port of the built-in registry. */
  public int registryPort() {
    return clientPort(0) + 4;
  }

  private boolean hasPortBase() {
    return settings.find(Setting.PORT_BASE).isPresent();
  }

  public String clientUrl(int index) {
    return "http://127.0.0.1:" + clientPort(index);
  }

  public String apiUrl(int index) {
    return "https://127.0.0.1:" + apiPort(index);
  }

  /** Whether Debian's docker-registry serves the images, instead of the built-in registry. */
  public boolean hasDockerRegistry() {
    return settings.find(Setting.REGISTRY_STORAGE).isPresent();
  }

  public Path samples() {
    return settings.find(Setting.REGISTRY_STORAGE).map(Path::of).orElse(file("images/samples"));
  }

  public Path file(String name) {
    return directory.resolve(name);
  }

  public Path kubeconfig(int index) {
    return file(member(index) + ".kubeconfig");
  }

  public Path labKubeconfig() {
    return file("lab.kubeconfig");
  }

  /** The directory of the programs that exist only in nodes, such as their sudo. enter.sh knows this name too. */
  Path nodePrograms() {
    return file("node-bin");
  }

  public Path serverToken() {
    return file("pki").resolve(JoinToken.SERVER_FILE);
  }

  public Path pidFile(String process) {
    return file(process + ".pid");
  }

  public Path log(String process) {
    return file(process + ".log");
  }

  /** Returns text that identifies the command line of a process, because the PID in a stale pid file may be reused. */
  public String signature(String process) {
    return switch (process) {
      case FORWARDER -> "HubMain " + directory + " ";
      case REGISTRY -> " serve " + file("registry.yml") + " ";
      case HOLLOW -> "--kubeconfig " + kubeconfig(0);
      default -> process.startsWith("node") ? "node.sh " + process + " " + file(process) + " "
          : "--data-dir " + file(process + ".etcd") + " ";
    };
  }
}

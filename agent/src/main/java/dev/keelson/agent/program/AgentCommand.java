package dev.keelson.agent.program;

import dev.keelson.agent.eviction.EvictionFlags;
import dev.keelson.agent.network.proxy.ProxySettings;
import dev.keelson.agent.network.proxy.iptables.Layout;
import dev.keelson.agent.node.join.Joining;
import dev.keelson.agent.node.join.KnownServers;
import dev.keelson.agent.node.join.MemberTransport;
import dev.keelson.agent.node.join.Membership;
import dev.keelson.agent.runtime.containerd.RegistryHosts;
import dev.keelson.agent.runtime.registry.Registries;
import dev.keelson.base.HostName;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.account.Account;
import dev.keelson.orchestrator.client.account.AccountTransport;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.zpages.FlagValues;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code keelson agent}: runs this machine as a node. */
@Command(
    name = "agent",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Runs the node agent, which registers this machine as a node and runs its pods.",
        "Containers keep running when the agent stops or is killed; it resumes managing them when it restarts."
    },
    footer = {"", "Example: keelson agent --join=abcdef.0123456789abcdef@https://10.0.0.1:6443",
        "Run \"keelson token\" on a server to get the value for --join."})
public final class AgentCommand implements Callable<Integer> {
  public static final String DEFAULT_PORT = "10250";

  /**
   * The service account that may read everything about the pod network: all nodes, services, policies, and the
   * addresses of pods. The node's own user can only read its own objects, as in Kubernetes.
   */
  private static final Account NETWORK_READER =
      new Account(new ObjectKey(Names.NODE_AGENTS.namespace(), Names.NODE_AGENTS.name()), "kubelet", false);

  @Option(names = "--join", paramLabel = "TOKEN@SERVER", defaultValue = "${env:KEELSON_JOIN}",
      description = "Join token and API server URL; more URLs may follow, separated by commas. Needed only for the"
          + " first start: the agent discovers all servers from the cluster (default: the environment variable"
          + " KEELSON_JOIN, which keeps the token out of process lists).")
  private @Nullable String join;

  @Option(names = "--kubeconfig", paramLabel = "FILE", split = ",",
      description = "Path to a kubeconfig file with this node's credentials, as an alternative to --join. For failover,"
          + " give one file per API server, separated by commas.")
  private List<Path> kubeconfigs = List.of();

  @Option(names = "--data-dir", paramLabel = "DIRECTORY", defaultValue = "/var/lib/keelson-agent",
      description = "Directory for images, volumes and this node's credentials (default: ${DEFAULT-VALUE}).")
  private Path data = Path.of("/var/lib/keelson-agent");

  @Option(names = "--node-name", paramLabel = "NAME", description = "Name of this node (default: the host name).")
  private @Nullable String name;

  @Option(names = "--node-ip", paramLabel = "ADDRESS", split = ",",
      description = "IP address of this node; for dual-stack, one IPv4 and one IPv6 address, separated by a comma"
          + " (default: the address of the interface with the default route).")
  private List<String> addresses = List.of();

  @Option(names = "--node-external-ip", paramLabel = "ADDRESS", split = ",",
      description = "Public IP address of this node or of its router, reported as its ExternalIP and used by WireGuard"
          + " peers in other networks; for dual-stack, two addresses, separated by a comma (default: none).")
  private List<String> externalAddresses = List.of();

  @Option(names = "--port", paramLabel = "PORT", defaultValue = DEFAULT_PORT,
      description = "HTTPS port of the kubelet API, which serves logs, exec, port forwarding and metrics"
          + " (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(names = "--runtime-endpoint", paramLabel = "SOCKET",
      description = "Socket of an existing container runtime (CRI v1), for example"
          + " unix:///run/containerd/containerd.sock (default: the agent starts its own containerd).")
  private @Nullable String runtime;

  @Option(names = "--pause-image", paramLabel = "IMAGE", defaultValue = "registry.k8s.io/pause:3.10",
      description = "Image of the pause container, which holds a pod's namespaces (default: ${DEFAULT-VALUE}).")
  private String pauseImage = "";

  @Option(names = "--oci-runtime", paramLabel = "PROGRAM", defaultValue = "runc",
      description = "OCI runtime of the agent's own containerd; crun starts containers faster than runc"
          + " (default: ${DEFAULT-VALUE}).")
  private String ociRuntime = "";

  @Option(names = "--registry-mirror", paramLabel = "URL",
      description = "URL of a registry mirror to try first for every image (default: none).")
  private @Nullable String mirror;

  @Option(names = "--registries", paramLabel = "FILE",
      description = "File with mirrors, credentials and CA certificates for image registries, in the format of k3s's"
          + " registries.yaml (default: /etc/keelson/registries.yaml, if it exists).")
  private @Nullable Path registriesFile;

  @Option(names = "--image-dir", paramLabel = "DIRECTORY",
      description = "Directory of image archives to import: .tar, .tar.gz or .tar.zst, in docker-save or OCI format"
          + " (default: DATA-DIR/images).")
  private @Nullable Path imageDirectory;

  @Option(names = "--cluster-dns", paramLabel = "ADDRESS", defaultValue = "10.96.0.10",
      description = "IP address of the cluster DNS server, which the agent runs on this node; empty disables cluster"
          + " DNS (default: ${DEFAULT-VALUE}).")
  private String dns = "";

  @Option(names = "--cluster-domain", paramLabel = "DOMAIN", defaultValue = "cluster.local",
      description = "DNS domain of the cluster (default: ${DEFAULT-VALUE}).")
  private String domain = "";

  @Mixin
  private final RuntimeOptions runtimeOptions = new RuntimeOptions();

  @Mixin
  private final DnsOptions dnsOptions = new DnsOptions();

  @Option(names = "--proxy-mode", paramLabel = "MODE", defaultValue = "nftables",
      description = "Service proxy backend: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).",
      converter = ProxyModeConverter.class, completionCandidates = ProxyModeConverter.Names.class)
  private ProxySettings.Mode proxyMode = ProxySettings.Mode.NFTABLES;

  @Option(names = "--classic-names",
      description = "With --proxy-mode=iptables: use the chain names and layout of Kubernetes 1.16 and earlier, which"
          + " many tutorials show (default: false).")
  private boolean classicNames;

  @Option(names = "--pod-mtu", paramLabel = "BYTES",
      description = "Upper limit for the MTU of new pods and of WireGuard, from 1280 to 65535, for a path that carries"
          + " less than this node's interface. Not for --pod-network=none (default: the interface's MTU, less the"
          + " tunnel's headers).")
  private @Nullable Integer podMtu;

  @Option(names = "--pod-manifest-path", paramLabel = "DIRECTORY",
      description = "Directory of static pod manifests, one YAML or JSON file per pod. Static pods run even when the"
          + " API server is unreachable (default: none).")
  private @Nullable Path manifests;

  @Option(names = "--node-labels", paramLabel = "KEY=VALUE", split = ",",
      description = "Additional labels of this node, separated by commas.")
  private Map<String, String> labels = Map.of();

  @Mixin
  private TaintFlag taints = new TaintFlag();

  @Option(names = "--provider-id", paramLabel = "ID",
      description = "ID of this machine at its cloud provider, for example aws:///eu-west-1a/i-0abc. It cannot be"
          + " changed once the node has it (default: none).")
  private String providerId = "";

  @Option(names = "--max-pods", paramLabel = "COUNT", defaultValue = "110",
      description = "Maximum number of pods on this node (default: ${DEFAULT-VALUE}).")
  private int podsMax;

  @Option(names = "--pod-max-pids", paramLabel = "COUNT", defaultValue = "-1",
      description = "Maximum number of processes and threads per pod (default: ${DEFAULT-VALUE}, no limit).")
  private long podPidsMax;

  @Option(names = "--system-reserved", paramLabel = "RESOURCE=QUANTITY", split = ",",
      description = "Resources reserved for the operating system, for example cpu=500m,memory=1Gi.")
  private Map<String, String> reserved = Map.of();

  @Mixin
  private CgroupFlags cgroups = new CgroupFlags();

  @Mixin
  private EvictionFlags eviction = new EvictionFlags();

  @Option(names = "--allowed-unsafe-sysctls", paramLabel = "NAME", split = ",",
      description = "Unsafe sysctls or sysctl patterns that pods may set, separated by commas, for example"
          + " net.core.somaxconn or kernel.msg*.")
  private List<String> sysctls = List.of();

  @Mixin
  private final VolumeFlags volumes = new VolumeFlags();

  @Mixin
  private LifecycleFlags lifeFlags = new LifecycleFlags();

  @Override
  public Integer call() throws Exception {
    return AgentLifecycle.run(lifeFlags, this::start);
  }

  /** Returns only after a fatal error. */
  private void start(Closer parts, AgentLifecycle life) throws Exception {
    for (var address : addresses) {
      if (IpSyntax.parse(address).isEmpty()) {
        throw new IOException("--node-ip: \"" + address + "\" is not an IP address such as 10.0.0.7");
      }
    }
    if (addresses.size() > addresses.stream().map(IpSyntax::isV6).distinct().count()) {
      throw new IOException("--node-ip: give one address, or one IPv4 and one IPv6 address");
    }
    var images = (imageDirectory == null ? data.resolve("images") : imageDirectory).toAbsolutePath().normalize();
    // A mistyped path is not created; the default one is.
    if (!Files.isDirectory(images) && !images.equals(data.resolve("images").toAbsolutePath().normalize())) {
      throw new IOException("--image-dir: " + images + " is not a directory; create it or correct the path");
    }
    var dropIns = runtimeOptions.dropIns(runtime == null);
    var registries = new RegistryHosts(Optional.ofNullable(mirror), registries());
    validate();
    var ticket = ticket();
    var nodeName = name == null ? HostName.read().toLowerCase(Locale.ROOT) : name;
    Files.createDirectories(data);
    parts.add(lock(data));
    var membership = new Membership(data.resolve("pki"), nodeName, ForwardClock.SYSTEM);
    var unverified = kubeconfigs.isEmpty()
        ? new Joining(membership, ForwardClock.SYSTEM).ensureMember(ticket) : List.<String>of();
    var credentials = kubeconfigs.isEmpty() ? membership.kubeconfigs() : kubeconfigs;
    var servers = KnownServers.open(data, credentials, unverified);
    Transport transport = kubeconfigs.isEmpty()
        ? parts.add(MemberTransport.open(membership, servers.learned(), ForwardClock.SYSTEM, life::exit))
        : parts.add(ServerRing.read(kubeconfigs, servers.learned(), "kubelet"));
    Transport networkReader = kubeconfigs.isEmpty()
        ? parts.add(new AccountTransport(credentials, servers.learned(), transport, NETWORK_READER,
            ForwardClock.SYSTEM))
        : transport;
    var settings = new AgentSettings(data.toAbsolutePath(), nodeName,
        addresses.isEmpty() ? List.of(MachineRouting.nodeAddress(credentials, data, parts, life)) : addresses,
        ExternalAddresses.parse(externalAddresses), port,
        Optional.ofNullable(runtime).map(socket -> Path.of(socket.replaceFirst("^unix://", ""))),
        new AgentSettings.Containers(pauseImage, ociRuntime, registries, dropIns, runtimeOptions), images,
        new AgentSettings.Cluster(credentials, servers, dns, domain, dnsOptions.resolvers(), proxyMode, chains(),
            podMtu()),
        Optional.ofNullable(manifests).map(Path::toAbsolutePath), labels, taints.parse(), providerId, limits(), cgroups,
        volumes, () -> FlagValues.of(this));
    var broken = new NodeAgent(settings, new NodeAccess(transport, networkReader), parts, life).run();
    throw new IOException("the agent cannot continue: " + broken, broken);
  }

  /** Checks the values that need no file and no cluster. Each error begins with its flag. */
  public void validate() throws IOException {
    var _ = limits();
    var _ = ExternalAddresses.parse(externalAddresses);
    var _ = taints.parse();
    var _ = podMtu();
    var _ = lifeFlags.gracePeriods();
    runtimeOptions.validate();
  }

  /** Below 1280 bytes, Linux turns IPv6 off on a device. */
  private OptionalInt podMtu() throws IOException {
    if (podMtu != null && (podMtu < 1_280 || podMtu > 65_535)) {
      throw new IOException("--pod-mtu: " + podMtu + " is out of range; give a number of bytes from 1280 to 65535");
    }
    return podMtu == null ? OptionalInt.empty() : OptionalInt.of(podMtu);
  }

  private Limits limits() throws IOException {
    return Limits.of(podsMax, podPidsMax, reserved, eviction.policy(), sysctls);
  }

  private Registries registries() {
    if (registriesFile == null && !Files.exists(Registries.DEFAULT_FILE, LinkOption.NOFOLLOW_LINKS)) {
      return Registries.NONE;
    }
    var file = registriesFile == null ? Registries.DEFAULT_FILE : registriesFile;
    var registries = Registries.read(file);
    if (runtime != null && !registries.equals(Registries.NONE)) {
      throw new UserError(file + " configures the agent's own containerd and would have no effect with"
          + " --runtime-endpoint: move its settings to that runtime's configuration, or remove the flag");
    }
    return registries;
  }

  private Layout chains() throws IOException {
    if (classicNames && proxyMode != ProxySettings.Mode.IPTABLES) {
      throw new IOException("--classic-names applies only to iptables chains: add --proxy-mode=iptables");
    }
    return classicNames ? Layout.CLASSIC : Layout.USUAL;
  }

  /** Two agents on one data directory would stop each other's containers. */
  private static FileChannel lock(Path data) throws IOException {
    var file = FileChannel.open(data.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (file.tryLock() == null) {
      file.close();
      throw new IOException("another agent is using " + data
          + ": stop it first, or give this one another --data-dir, --node-name and network namespace");
    }
    return file;
  }

  private Optional<JoinTicket> ticket() {
    if (join == null || join.isEmpty()) {
      return Optional.empty();
    }
    if (!kubeconfigs.isEmpty()) {
      LoggerFactory.getLogger(AgentCommand.class).warn("--join and KEELSON_JOIN are ignored with --kubeconfig");
      return Optional.empty();
    }
    try {
      return Optional.of(JoinTicket.parse(join));
    } catch (IllegalArgumentException unreadable) {
      throw new UserError("--join: " + unreadable.getMessage(), unreadable);
    }
  }
}

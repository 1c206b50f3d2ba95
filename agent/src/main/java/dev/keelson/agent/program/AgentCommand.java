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
import dev.keelson.gotext.HostName;
import dev.keelson.gotext.UserError;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.account.Account;
import dev.keelson.orchestrator.client.account.AccountTransport;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.value.IpSyntax;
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
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code keelson agent}: this machine as a node. */
@Command(
    name = "agent",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Makes this machine a node of a cluster and runs its pods in containers.",
        "Containers go on when the agent is stopped or killed; started again, it looks after them as before."
    },
    footer = {"", "Example: keelson agent --join=abcdef.0123456789abcdef@https://10.0.0.1:6443",
        "\"keelson token\" on a server prints what to join with."})
public final class AgentCommand implements Callable<Integer> {
  /**
   * May read everything about the pod network: all nodes, services, policies, and the addresses of pods. The node's
   * own user can only read its own objects, as in Kubernetes.
   */
  private static final Account NETWORK_READER =
      new Account(new ObjectKey(Names.NODE_AGENTS.namespace(), Names.NODE_AGENTS.name()), "kubelet", false);

  @Option(names = "--join", paramLabel = "TOKEN@SERVER", defaultValue = "${env:KEELSON_JOIN}",
      description = "Token and URL of the cluster to join; further URLs may follow after commas. Needed once: the"
          + " agent learns all servers from the cluster. Also read from KEELSON_JOIN, which process lists do not show.")
  private @Nullable String join;

  @Option(names = "--kubeconfig", paramLabel = "FILE", split = ",",
      description = "Credentials that somebody made for this node, instead of joining.")
  private List<Path> kubeconfigs = List.of();

  @Option(names = "--data-dir", paramLabel = "DIRECTORY", defaultValue = "/var/lib/keelson-agent",
      description = "Where images, volumes and this node's credentials are (default: ${DEFAULT-VALUE}).")
  private Path data = Path.of("/var/lib/keelson-agent");

  @Option(names = "--node-name", paramLabel = "NAME", description = "Instead of the machine's host name.")
  private @Nullable String name;

  @Option(names = "--node-ip", paramLabel = "ADDRESS", split = ",",
      description = "By which other nodes reach this one, instead of that of the way to the default gateway; with IPv4"
          + " and IPv6, one of each.")
  private List<String> addresses = List.of();

  @Option(names = "--port", paramLabel = "PORT", defaultValue = "10250",
      description = "For logs and commands (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(names = "--runtime-endpoint", paramLabel = "SOCKET",
      description = "A container runtime that runs already (CRI v1), such as unix:///run/containerd/containerd.sock;"
          + " without it, the agent runs a containerd of its own.")
  private @Nullable String runtime;

  @Option(names = "--pause-image", paramLabel = "IMAGE", defaultValue = "registry.k8s.io/pause:3.10",
      description = "Of the process that holds a pod's namespaces (default: ${DEFAULT-VALUE}).")
  private String pauseImage = "";

  @Option(names = "--oci-runtime", paramLabel = "PROGRAM", defaultValue = "runc",
      description = "What makes containers for the agent's own containerd (default: ${DEFAULT-VALUE}); crun takes a"
          + " fraction of the time.")
  private String ociRuntime = "";

  @Option(names = "--registry-mirror", paramLabel = "URL",
      description = "A registry that is asked first for every image.")
  private @Nullable String mirror;

  @Option(names = "--registries", paramLabel = "FILE",
      description = "Mirrors, logins and certificate authorities of image registries, in the format of k3s (default:"
          + " /etc/keelson/registries.yaml, if it exists).")
  private @Nullable Path registriesFile;

  @Option(names = "--image-dir", paramLabel = "DIRECTORY",
      description = "Directory of image archives to import: .tar, .tar.gz or .tar.zst, in docker-save or OCI format"
          + " (default: DATA-DIR/images).")
  private @Nullable Path imageDirectory;

  @Option(names = "--cluster-dns", paramLabel = "ADDRESS", defaultValue = "10.96.0.10",
      description = "Whom pods ask for names; this node answers there, unless it is empty (default:"
          + " ${DEFAULT-VALUE}).")
  private String dns = "";

  @Option(names = "--cluster-domain", paramLabel = "DOMAIN", defaultValue = "cluster.local",
      description = "Of the names of services (default: ${DEFAULT-VALUE}).")
  private String domain = "";

  @Mixin
  private final RuntimeOptions runtimeOptions = new RuntimeOptions();

  @Mixin
  private final DnsOptions dnsOptions = new DnsOptions();

  @Option(names = "--proxy-mode", paramLabel = "MODE", defaultValue = "nftables",
      description = "How the kernel is told of services: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).",
      converter = ProxyModeConverter.class, completionCandidates = ProxyModeConverter.Names.class)
  private ProxySettings.Mode proxyMode = ProxySettings.Mode.NFTABLES;

  @Option(names = "--classic-names",
      description = "With --proxy-mode=iptables: chains as Kubernetes wrote them until 1.16, which tutorials print.")
  private boolean classicNames;

  @Option(names = "--pod-manifest-path", paramLabel = "DIRECTORY",
      description = "Pods of this node's own, one a file, in YAML or JSON; they run whether or not the cluster"
          + " answers.")
  private @Nullable Path manifests;

  @Option(names = "--node-labels", paramLabel = "KEY=VALUE", split = ",", description = "Beside those every node has.")
  private Map<String, String> labels = Map.of();

  @Mixin
  private TaintFlag taints = new TaintFlag();

  @Option(names = "--max-pods", paramLabel = "COUNT", defaultValue = "110",
      description = "How many pods may be here (default: ${DEFAULT-VALUE}).")
  private int podsMax;

  @Option(names = "--pod-max-pids", paramLabel = "COUNT", defaultValue = "-1",
      description = "How many processes and threads each pod may have (default: ${DEFAULT-VALUE}, no limit).")
  private long podPidsMax;

  @Option(names = "--system-reserved", paramLabel = "RESOURCE=QUANTITY", split = ",",
      description = "What pods may not have, such as cpu=500m,memory=1Gi.")
  private Map<String, String> reserved = Map.of();

  @Mixin
  private CgroupFlags cgroups = new CgroupFlags();

  @Mixin
  private EvictionFlags eviction = new EvictionFlags();

  @Option(names = "--allowed-unsafe-sysctls", paramLabel = "NAME", split = ",",
      description = "Kernel parameters that pods may set beside the safe ones, such as net.core.somaxconn or"
          + " kernel.msg*.")
  private List<String> sysctls = List.of();

  @Mixin
  private LifeFlags lifeFlags = new LifeFlags();

  @Override
  public Integer call() throws Exception {
    return AgentLife.run(lifeFlags, this::start);
  }

  /** Returns only when the agent cannot go on. */
  private void start(Closer parts, AgentLife life) throws Exception {
    for (var address : addresses) {
      if (IpSyntax.parse(address).isEmpty()) {
        throw new IOException("--node-ip: \"" + address + "\" is no IP address such as 10.0.0.7");
      }
    }
    if (addresses.size() > addresses.stream().map(IpSyntax::isV6).distinct().count()) {
      throw new IOException("--node-ip: give one address, or one of IPv4 and one of IPv6");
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
    var membership = new Membership(data.resolve("pki"), nodeName, SystemTime.CLOCK);
    var unverified = kubeconfigs.isEmpty()
        ? new Joining(membership, SystemTime.CLOCK).ensureMember(ticket) : List.<String>of();
    var credentials = kubeconfigs.isEmpty() ? membership.kubeconfigs() : kubeconfigs;
    var servers = KnownServers.open(data, credentials, unverified);
    Transport transport = kubeconfigs.isEmpty()
        ? parts.add(MemberTransport.open(membership, servers.learned(), SystemTime.CLOCK, life::exit))
        : parts.add(ServerRing.read(kubeconfigs, servers.learned(), "kubelet"));
    Transport everywhere = kubeconfigs.isEmpty()
        ? parts.add(new AccountTransport(credentials, servers.learned(), transport, NETWORK_READER, SystemTime.CLOCK))
        : transport;
    var settings = new AgentSettings(data.toAbsolutePath(), nodeName,
        addresses.isEmpty() ? List.of(MachineRouting.nodeAddress(credentials, parts, life)) : addresses, port,
        Optional.ofNullable(runtime).map(socket -> Path.of(socket.replaceFirst("^unix://", ""))),
        new AgentSettings.Containers(pauseImage, ociRuntime, registries, dropIns, runtimeOptions), images,
        new AgentSettings.Cluster(credentials, servers, dns, domain, dnsOptions.resolvers(), proxyMode, chains()),
        Optional.ofNullable(manifests).map(Path::toAbsolutePath), labels, taints.parse(), limits(), cgroups);
    var broken = new NodeAgent(settings, new RestClient(transport), new RestClient(everywhere), parts, life).run();
    throw new IOException("the agent cannot go on: " + broken, broken);
  }

  /** Checks the values that need no file and no cluster. Each error begins with its flag. */
  public void validate() throws IOException {
    var _ = limits();
    var _ = taints.parse();
    var _ = lifeFlags.gracePeriods();
    runtimeOptions.validate();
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
      throw new IOException("--classic-names is for the chains of iptables: add --proxy-mode=iptables");
    }
    return classicNames ? Layout.CLASSIC : Layout.USUAL;
  }

  /** Two agents would each end what the other has started. */
  private static FileChannel lock(Path data) throws IOException {
    var file = FileChannel.open(data.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (file.tryLock() == null) {
      file.close();
      throw new IOException("another agent runs with " + data
          + ": end it first, or give this one another --data-dir, --node-name and network namespace");
    }
    return file;
  }

  private Optional<JoinTicket> ticket() {
    if (join == null || join.isEmpty()) {
      return Optional.empty();
    }
    if (!kubeconfigs.isEmpty()) {
      LoggerFactory.getLogger(AgentCommand.class).warn("--join and KEELSON_JOIN are not used with --kubeconfig");
      return Optional.empty();
    }
    try {
      return Optional.of(JoinTicket.parse(join));
    } catch (IllegalArgumentException unreadable) {
      throw new UserError("--join: " + unreadable.getMessage(), unreadable);
    }
  }
}

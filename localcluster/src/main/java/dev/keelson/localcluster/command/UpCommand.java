package dev.keelson.localcluster.command;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.kubeconfig.UserContext;
import dev.keelson.localcluster.machine.Account;
import dev.keelson.localcluster.machine.Executor;
import dev.keelson.localcluster.machine.SavedSettings;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Setting;
import dev.keelson.localcluster.plan.Settings;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.value.OptionalComponent;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code keelson up}: starts a cluster on this machine. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Starts a local three-node cluster on this machine, or restarts its stopped nodes.",
        "The cluster remembers its flags. Changing a flag restarts the cluster; a change that conflicts with its"
            + " existing data is refused."
    },
    footer = {"", "Example: sudo keelson up", "then:    kubectl get nodes"})
public final class UpCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Option(names = "--nodes", paramLabel = "1|3", description = "Number of nodes, each with a server (default: 3).")
  private @Nullable String nodes;

  @Option(names = "--proxy-mode", paramLabel = "MODE",
      description = "Service proxy backend: nftables or iptables (default: nftables).")
  private @Nullable String proxyMode;

  @Option(names = "--classic-names", arity = "0..1", paramLabel = "true|false",
      description = "With --proxy-mode=iptables: use the chain names and layout of Kubernetes 1.16 and earlier, which"
          + " many tutorials show (default: false).")
  private @Nullable Boolean classicNames;

  @Option(names = "--pod-network", paramLabel = "MODE",
      description = "Backend for pod traffic between nodes: " + ClusterNetwork.Mode.CHOICES + ", to install another"
          + " CNI plugin (default: auto).")
  private @Nullable String podNetwork;

  @Option(names = "--disable-network-policy", arity = "0..1", paramLabel = "true|false",
      description = "Do not enforce network policies (default: false).")
  private @Nullable Boolean disableNetworkPolicy;

  @Option(names = "--disable-kube-proxy", arity = "0..1", paramLabel = "true|false",
      description = "Do not run the service proxy (default: false).")
  private @Nullable Boolean disableKubeProxy;

  @Option(names = "--disable", paramLabel = "PART,...",
      description = "Built-in parts to turn off: " + OptionalComponent.CHOICES + " (default: none).")
  private @Nullable String disable;

  @Option(names = "--failover", paramLabel = "MODE",
      description = "When the pods of a dead machine are replaced: fast, within seconds, or kubernetes, after about six"
          + " minutes (default: fast for a new cluster).")
  private @Nullable String failover;

  @Option(names = "--rebalance", arity = "0..1", paramLabel = "true|false",
      description = "Spread stateless replicas again after a node has returned (default: true for a new cluster).")
  private @Nullable Boolean rebalance;

  @Option(names = "--list-removed-versions", arity = "0..1", paramLabel = "true|false",
      description = "Show API versions that Kubernetes has removed to all clients, not only to kubectl (default: false"
          + " for a new cluster).")
  private @Nullable Boolean listRemovedVersions;

  @Option(names = "--egress", arity = "0..1", paramLabel = "true|false",
      description = "Give pods access to external networks, by enabling IPv4 forwarding and masquerading on this"
          + " machine (default: false).")
  private @Nullable Boolean egress;

  @Option(names = "--dns", paramLabel = "ADDRESS,...",
      description = "With --egress: DNS servers for names outside the cluster (default: those of this machine).")
  private @Nullable String dns;

  @Option(names = "--hollow", paramLabel = "COUNT",
      description = "Number of hollow nodes, which only simulate pods. They are started instead of real nodes, which"
          + " needs no root, or in addition if real nodes are already running. 0 switches back to real nodes"
          + " (default: 0).")
  private @Nullable String hollow;

  @Option(names = "--network", paramLabel = "A.B",
      description = "Allocate the addresses of nodes, pods and services from A.B.0.0/16 (default: $KEELSON_NETWORK, or"
          + " 10.89.0.0/24, 10.244.0.0/16 and 10.96.0.0/12).")
  private @Nullable String network;

  @Option(names = "--port-base", paramLabel = "PORT",
      description = "First of 23 consecutive ports to use on this machine (default: $KEELSON_PORT_BASE, or 2379 and"
          + " 6443 for the first server, 22379 and 16443 for the second, 32379 and 26443 for the third).")
  private @Nullable String portBase;

  @Option(names = "--registries", paramLabel = "WHICH",
      description = "Registries that nodes may pull from: all, none, or a HOST:PORT to connect to instead of any"
          + " registry (default: $KEELSON_REGISTRIES, or all).")
  private @Nullable String registries;

  @Option(names = "--oci-runtime", paramLabel = "PROGRAM",
      description = "OCI runtime for all nodes, or one per node, for example crun,runc,crun"
          + " (default: $KEELSON_OCI_RUNTIME, or crun if it is installed, or runc).")
  private @Nullable String ociRuntime;

  @Option(names = "--kubeconfig", arity = "0..1", paramLabel = "FILE",
      description = "Add the context \"keelson\" to this kubeconfig file, and make it the current context (default: the"
          + " first file in $KUBECONFIG, or ~/.kube/config of the user who ran sudo).")
  private @Nullable String kubeconfig;

  @Option(names = "--no-kubeconfig", description = "Do not add a context to any kubeconfig.")
  private boolean noKubeconfig;

  /** Set by ./dev, whose registry accepts pushes. */
  @Option(names = "--registry-storage", hidden = true)
  private @Nullable String registryStorage;

  /** Set by ./dev, which falls back to hollow nodes where real ones cannot start. */
  @Option(names = "--or-hollow", hidden = true)
  private boolean acceptsHollow;

  @Mixin
  private final Target target = new Target();

  @Override
  public Integer call() throws IOException {
    var given = given(System.getenv());
    var directory = target.directory();
    if (!Account.isRoot() && !acceptsHollow && !given.containsKey(Setting.HOLLOW) && !SavedSettings.exist(directory)) {
      throw new UserError("only root can create nodes: run \"sudo " + target.caller().command("up")
          + "\", or simulate nodes with --hollow=3");
    }
    var terminal = requireNonNull(spec).commandLine();
    var executor = new Executor(new Layout(directory, Settings.DEFAULT), terminal.getErr());
    try (var _ = target.lock(executor)) {
      var layout = new Up(directory, target.caller(), executor, acceptsHollow).run(given);
      var context = new UserContext(layout, executor).add(System.getenv());
      terminal.getOut().print(Welcome.text(layout, target.caller(), context));
      terminal.getOut().flush();
      Welcome.missingClients().forEach(executor::print);
    }
    return 0;
  }

  /** Starts the cluster for {@code keelson lab}, which has its own kubeconfig and welcome text. Needs root. */
  public Layout startWithoutContext(PrintWriter progress) throws IOException {
    var given = given(System.getenv());
    var executor = new Executor(new Layout(target.directory(), Settings.DEFAULT), progress);
    try (var _ = target.lock(executor)) {
      return new Up(target.directory(), target.caller(), executor, acceptsHollow).run(given);
    }
  }

  /** Returns the settings given by flags or environment variables. Flags take precedence. */
  Map<Setting, String> given(Map<String, String> environment) {
    if (noKubeconfig && kubeconfig != null) {
      throw new UserError("--kubeconfig and --no-kubeconfig contradict each other: leave one out");
    }
    var given = new EnumMap<Setting, String>(Setting.class);
    for (var setting : Setting.values()) {
      var flag = flag(setting);
      var value = flag != null ? flag.toString() : setting.variable().map(environment::get).orElse(null);
      if (value != null) {
        var source = flag != null ? "--" + setting.key() : setting.variable().orElseThrow();
        setting.problem(value).ifPresent(expected -> {
          throw new UserError(source + "='" + value + "' is not valid: give " + expected);
        });
        given.put(setting, value);
      }
    }
    return given;
  }

  private @Nullable Object flag(Setting setting) {
    return switch (setting) {
      case NODES -> nodes;
      case NETWORK -> network == null ? null : network.replaceFirst("\\.0\\.0/16$", "");
      case PORT_BASE -> portBase;
      case REGISTRIES -> registries;
      case OCI_RUNTIME -> ociRuntime;
      case PROXY_MODE -> proxyMode;
      case CLASSIC_NAMES -> classicNames;
      case POD_NETWORK -> podNetwork;
      case DISABLE_NETWORK_POLICY -> disableNetworkPolicy;
      case DISABLE_KUBE_PROXY -> disableKubeProxy;
      case DISABLE -> disable;
      case FAILOVER -> failover;
      case REBALANCE -> rebalance;
      case LIST_REMOVED_VERSIONS -> listRemovedVersions;
      case EGRESS -> egress;
      case DNS -> dns;
      case HOLLOW -> hollow;
      case CONTAINERS -> null;
      case KUBECONFIG -> noKubeconfig ? "none" : absolute(kubeconfig);
      case REGISTRY_STORAGE -> absolute(registryStorage);
    };
  }

  private static @Nullable String absolute(@Nullable String path) {
    return path == null || path.isEmpty() ? path : Path.of(path).toAbsolutePath().normalize().toString();
  }
}

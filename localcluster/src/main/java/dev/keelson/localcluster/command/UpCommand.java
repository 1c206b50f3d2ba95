package dev.keelson.localcluster.command;

import static java.util.Objects.requireNonNull;

import dev.keelson.gotext.UserError;
import dev.keelson.localcluster.kubeconfig.UserContext;
import dev.keelson.localcluster.machine.Account;
import dev.keelson.localcluster.machine.Executor;
import dev.keelson.localcluster.machine.SavedSettings;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Setting;
import dev.keelson.localcluster.plan.Settings;
import java.io.IOException;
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
        "Starts a cluster of three nodes on this machine, or the nodes of it that are missing.",
        "The cluster remembers its flags. A changed flag restarts it, or is refused if its data depends on the flag."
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
      description = "With --proxy-mode=iptables: name the chains as Kubernetes did until 1.16, as tutorials show them.")
  private @Nullable Boolean classicNames;

  @Option(names = "--egress", arity = "0..1", paramLabel = "true|false",
      description = "Let pods reach the networks that this machine reaches, by IPv4 forwarding and masquerading.")
  private @Nullable Boolean egress;

  @Option(names = "--dns", paramLabel = "ADDRESS,...",
      description = "With --egress: DNS servers for names outside the cluster (default: those of this machine).")
  private @Nullable String dns;

  @Option(names = "--hollow", paramLabel = "COUNT",
      description = "Start servers without nodes around them, and this many nodes that only simulate pods; needs no"
          + " root. If real nodes run, the hollow ones join them. 0 returns to real nodes.")
  private @Nullable String hollow;

  @Option(names = "--network", paramLabel = "A.B",
      description = "Put nodes, pods and services into A.B.0.0/16 (default: $KEELSON_NETWORK, or 10.89.0.0/24,"
          + " 10.244.0.0/16 and 10.96.0.0/12).")
  private @Nullable String network;

  @Option(names = "--port-base", paramLabel = "PORT",
      description = "First of 23 ports on this machine (default: $KEELSON_PORT_BASE, or 2379 and 6443 for the first"
          + " server, 22379 and 16443 for the second, 32379 and 26443 for the third).")
  private @Nullable String portBase;

  @Option(names = "--registries", paramLabel = "WHICH",
      description = "Registries that nodes may pull from: all, none, or a HOST:PORT that stands in for all of them"
          + " (default: $KEELSON_REGISTRIES, or all).")
  private @Nullable String registries;

  @Option(names = "--oci-runtime", paramLabel = "PROGRAM",
      description = "OCI runtime of all nodes, or of each, as in crun,runc,crun (default: $KEELSON_OCI_RUNTIME, or crun"
          + " if it is installed, or runc).")
  private @Nullable String ociRuntime;

  @Option(names = "--kubeconfig", arity = "0..1", paramLabel = "FILE",
      description = "Add the context \"keelson\" to this file, and make it current (default: the first file in"
          + " $KUBECONFIG, or ~/.kube/config of the user who ran sudo).")
  private @Nullable String kubeconfig;

  @Option(names = "--no-kubeconfig", description = "Do not add a context to any kubeconfig.")
  private boolean noKubeconfig;

  /** Set by ./dev, whose registry accepts pushes. */
  @Option(names = "--registry-storage", hidden = true)
  private @Nullable String registryStorage;

  /** Set by ./dev, which starts some cluster on every machine. */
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
      Welcome.missingClients().forEach(executor::say);
    }
    return 0;
  }

  /** The settings that flags or variables name; a flag wins. */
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

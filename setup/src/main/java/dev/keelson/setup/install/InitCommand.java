package dev.keelson.setup.install;

import static java.util.Objects.requireNonNull;

import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.value.OptionalComponent;
import dev.keelson.setup.check.MachineProfile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code keelson init}: sets up the first machine of a cluster. */
@Command(
    name = "init",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    preprocessor = SetupFlags.GivenKeys.class,
    description = {
        "Creates a cluster with this machine as its first server and node.",
        "Checks the machine, writes /etc/keelson/config.yaml, starts the systemd units, waits until the node is Ready,"
            + " and prints the commands with which other machines join. It is safe to run it again."
    },
    footer = {"", SetupFlags.FOOTER, "", "Example: sudo keelson init --tls-san=k8s.example.com"})
public final class InitCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Mixin
  SetupFlags flags = new SetupFlags();

  @Option(names = "--" + Plan.VIRTUAL_ADDRESS, paramLabel = "ADDRESS",
      description = "Virtual IP address of the API, which fails over between the servers. It must be unused and in"
          + " their subnet (default: none).")
  @Nullable String virtualAddress;

  @Option(names = "--cluster-cidr", paramLabel = "CIDR",
      description = "IP address range for pods (default: " + MachineProfile.DEFAULT_POD_RANGE + ").")
  List<String> podRanges = List.of();

  @Option(names = "--" + ConfigPlan.SERVICE_RANGE, paramLabel = "CIDR",
      description = "IP address range for services; cluster DNS gets the tenth address (default: "
          + PlanChecks.DEFAULT_SERVICE_RANGE + ").")
  List<String> serviceRanges = List.of();

  @Option(names = "--pod-network", paramLabel = "MODE",
      description = "Backend for pod traffic between nodes: " + ClusterNetwork.Mode.CHOICES + ", to install another"
          + " CNI plugin (default: auto).")
  @Nullable String podNetwork;

  @Option(names = "--disable-network-policy", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true",
      description = "Do not enforce network policies (default: false).")
  boolean disableNetworkPolicy;

  @Option(names = "--disable-kube-proxy", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true",
      description = "Do not run the service proxy (default: false).")
  boolean disableKubeProxy;

  @Option(names = "--disable", paramLabel = "PART",
      description = "Built-in parts to turn off, separated by commas: " + OptionalComponent.CHOICES
      + " (default: none).")
  List<String> disabled = List.of();

  @Option(names = "--failover", paramLabel = "MODE",
      description = "When the pods of a dead machine are replaced: fast, within seconds, or kubernetes, after about six"
          + " minutes (default: fast for a new cluster).")
  @Nullable String failover;

  @Option(names = "--load-balancer-pool", paramLabel = "RANGE",
      description = "Unused IP addresses for services of type LoadBalancer, for example 10.0.0.200-10.0.0.250"
          + " (default: none).")
  List<String> balancers = List.of();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Installer.onThisMachine(requireNonNull(spec).commandLine().getOut(), installer -> installer.run(request()));
    return 0;
  }

  Request request() {
    return flags.request(requireNonNull(spec), Action.SET_UP, Role.FIRST_SERVER, Optional.empty());
  }
}

package dev.keelson.orchestrator.program;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ClientProgram;
import dev.keelson.orchestrator.client.MeteredTransport;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.election.Takeover;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.program.controllers.ControllerFlags;
import dev.keelson.orchestrator.program.controllers.ControllerKeys;
import dev.keelson.orchestrator.program.controllers.ControllerRoster;
import dev.keelson.orchestrator.program.controllers.Controllers;
import dev.keelson.orchestrator.program.controllers.ControllersConfiguration;
import dev.keelson.orchestrator.program.monitor.MonitorEndpoints;
import dev.keelson.orchestrator.program.monitor.MonitorFlags;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.zpages.FlagValues;
import dev.keelson.orchestrator.zpages.ZPages;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code keelson controllers}: the controllers as a separate program. */
@Command(
    name = "controllers",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Runs only the controllers, like kube-controller-manager.",
        "Several instances elect a leader. Start keelson server with --controllers=-* to disable its built-in"
            + " controllers."
    },
    footer = {"", "Example, with the keys of an API server:",
        "keelson controllers --kubeconfig=pki/controller-manager.conf --cluster-signing-cert-file=pki/ca.crt"
            + " --cluster-signing-key-file=pki/ca.key --service-account-private-key-file=pki/sa.key"})
public final class ControllersCommand implements Callable<Integer> {
  /** The default port of kube-controller-manager. */
  private static final int PORT = 10_257;

  @Option(names = "--kubeconfig", paramLabel = "FILE", split = ",", required = true,
      description = "Path to a kubeconfig file. With several, separated by commas, the next is used when an API server"
          + " is unavailable.")
  List<Path> kubeconfigs = List.of();

  @Option(names = "--leader-elect", paramLabel = "BOOL", arity = "0..1", defaultValue = "true", fallbackValue = "true",
      description = "Run the controllers only while this instance is the elected leader (default: ${DEFAULT-VALUE}).")
  boolean leaderElect = true;

  @Option(names = "--use-service-account-credentials", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Run each controller as its own service account in kube-system, instead of as the kubeconfig's user"
          + " (default: ${DEFAULT-VALUE}).")
  boolean ownAccounts = true;

  @Option(names = "--service-cluster-ip-range", paramLabel = "CIDR", defaultValue = "",
      description = "IP range of Services, as set on the API server; it is excluded from the pod CIDRs of nodes.")
  String serviceRange = "";

  /** Accepted because kubeadm's manifests set it. Only cloud providers use it. */
  @Option(names = "--cluster-name", paramLabel = "NAME", defaultValue = "kubernetes",
      description = "Has no effect; accepted for compatibility with kube-controller-manager.")
  String clusterName = "kubernetes";

  @Mixin
  ControllerFlags flags = new ControllerFlags();

  @Mixin
  MonitorFlags monitor = new MonitorFlags();

  @Mixin
  MasterFlag master = new MasterFlag();

  @Mixin
  VerbosityFlag verbosity = new VerbosityFlag();

  @Override
  public Integer call() throws Exception {
    return ClientProgram.run(verbosity.level(), parts -> {
      var servers = master.servers();
      var metrics = new WorkMetrics();
      var settings = flags.settings(ControllerKeys.none(Kubeconfig.authorities(kubeconfigs.getFirst())), serviceRange);
      var transport = parts.add(ServerRing.read(kubeconfigs, servers, "kube-controller-manager"));
      var client = new RestClient(new MeteredTransport(transport, metrics.client(), SystemTime.CLOCK));
      var endpoints = new MonitorEndpoints(metrics, ControllersConfiguration.of(settings, leaderElect, ownAccounts),
          new ZPages("kube-controller-manager", Release.LATEST, () -> FlagValues.of(this), SystemTime.CLOCK));
      monitor.open(PORT, endpoints, client, SystemTime.CLOCK, SystemRandom.seeded(), parts);
      Controllers.Accounts accounts = ownAccounts
          ? parts.add(new ControllerAccounts(kubeconfigs, servers, transport, metrics.client()))
          : sharedAccount(client);
      var informers = new InformerPool(client, SystemRandom.seeded());
      var controllers = new Controllers(accounts, informers, new ControllerRoster(settings), SystemTime.CLOCK,
          SystemRandom.seeded(), metrics);
      parts.add(leaderElect ? controllers.elect(SystemRandom.identity(), Takeover.onExpiry()) : controllers.run());
    });
  }

  /** Makes all controllers act as the user of the kubeconfig. */
  private static Controllers.Accounts sharedAccount(ApiClient client) {
    return new Controllers.Accounts() {
      @Override
      public ApiClient program() {
        return client;
      }

      @Override
      public ApiClient account(String name) {
        return client;
      }
    };
  }
}

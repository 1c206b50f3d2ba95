package dev.keelson.orchestrator.program;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.config.TcpAddress;
import dev.keelson.base.HostName;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.election.Takeover;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.Protection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.backup.ScheduleFlags;
import dev.keelson.orchestrator.operations.backup.ScheduledBackups;
import dev.keelson.orchestrator.operations.backup.ServerFiles;
import dev.keelson.orchestrator.operations.backup.gateway.ResticGateway;
import dev.keelson.orchestrator.operations.diagnosis.FindingRoutes;
import dev.keelson.orchestrator.operations.diagnosis.WhyRoutes;
import dev.keelson.orchestrator.operations.files.FileRoutes;
import dev.keelson.orchestrator.operations.join.JoinDefaults;
import dev.keelson.orchestrator.operations.manifests.ManifestServer;
import dev.keelson.orchestrator.operations.manifests.ManifestWatcher;
import dev.keelson.orchestrator.operations.metrics.ClusterMetrics;
import dev.keelson.orchestrator.operations.notify.Notifier;
import dev.keelson.orchestrator.operations.shared.SharedSettings;
import dev.keelson.orchestrator.operations.status.FailoverFindings;
import dev.keelson.orchestrator.operations.status.MemberRoutes;
import dev.keelson.orchestrator.operations.status.ProtectionFindings;
import dev.keelson.orchestrator.operations.status.ServerFacts;
import dev.keelson.orchestrator.operations.upgrade.ServerUpgrades;
import dev.keelson.orchestrator.operations.volume.ClaimControllers;
import dev.keelson.orchestrator.operations.volume.OwnApi;
import dev.keelson.orchestrator.operations.volume.RepositoryTickets;
import dev.keelson.orchestrator.operations.volume.TransferDriver;
import dev.keelson.orchestrator.program.controllers.ControllerFlags;
import dev.keelson.orchestrator.program.controllers.ControllerKeys;
import dev.keelson.orchestrator.program.controllers.ControllerRoster;
import dev.keelson.orchestrator.program.controllers.Controllers;
import dev.keelson.orchestrator.program.controllers.LocalAccounts;
import dev.keelson.orchestrator.program.store.StoreEndpoints;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.storage.local.StoreFence;
import dev.keelson.orchestrator.storage.local.StoreServers;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code keelson server}: a member of the store and the API server, in one process. The main thread starts them. */
@Command(
    name = "server",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Runs a control plane server: a member of the store, the API server, the controllers and the scheduler.",
        "Also accepts etcd's flags, such as --data-dir, --name and --initial-cluster (see etcd --help). Traffic between"
            + " members uses TLS unless their peer URLs begin with http://. Add more servers with --join."
    },
    footer = {"", "Example: keelson server --data-dir=/var/lib/keelson --tls-san=k8s.example.com"})
public final class ServerCommand implements Callable<Integer> {
  @Option(names = "--join", paramLabel = "TOKEN@URL", defaultValue = "${env:KEELSON_JOIN}",
      description = "Join an existing cluster on the first start, with the value that \"keelson token --as=server\""
          + " prints. Also read from the variable KEELSON_JOIN. --name then defaults to the host name, and peer URLs to"
          + " port 2380 of the advertised address.")
  @Nullable String join;

  @Option(names = "--witness", paramLabel = "BOOL", arity = "0..1", defaultValue = "false", fallbackValue = "true",
      description = "Run only a voting member of the store, so that two servers survive the loss of one. Needs --join"
          + " on the first start (default: ${DEFAULT-VALUE}).")
  boolean witness;

  @Mixin
  ApiFlags flags = new ApiFlags();

  @Mixin
  ControllerFlags controllerFlags = new ControllerFlags();

  @Mixin
  Failover failover = new Failover();

  @Mixin
  ProtectionFlags protections = new ProtectionFlags();

  @Option(names = "--scheduler", paramLabel = "BOOL", arity = "0..1", defaultValue = "true", fallbackValue = "true",
      description = "Run the built-in scheduler, which is active on the elected server (default: ${DEFAULT-VALUE}).")
  boolean scheduler = true;

  @Option(names = "--insecure-client-urls", paramLabel = "BOOL", arity = "0..1", defaultValue = "false",
      fallbackValue = "true",
      description = "Give every client full access through http:// client URLs: keys under /registry (including"
          + " Secrets), snapshots, members and users. This bypasses Kubernetes authorization (default:"
          + " ${DEFAULT-VALUE}).")
  boolean insecureClientUrls;

  @Option(names = "--api-virtual-address", paramLabel = "IP",
      description = "Virtual IP address of the API, in the servers' network; one server at a time holds it (default:"
          + " none).")
  String virtualAddress = "";

  @Option(names = "--replace-cluster-keys", paramLabel = "BOOL", arity = "0..1", defaultValue = "false",
      fallbackValue = "true",
      description = "Replace the cluster's CA and service account key with this server's, for example after they were"
          + " lost. Use it for one start only (default: ${DEFAULT-VALUE}).")
  boolean replacesKeys;

  @Option(names = "--replace-cluster-settings", paramLabel = "BOOL", arity = "0..1", defaultValue = "false",
      fallbackValue = "true",
      description = "Change the flags that all servers share, such as --load-balancer-pool, to the values given here."
          + " Use it for one start only (default: ${DEFAULT-VALUE}).")
  boolean replacesSettings;

  @Option(names = "--auto-repair", paramLabel = "BOOL", arity = "0..1", defaultValue = "true", fallbackValue = "true",
      description = "Set a damaged store or log aside and join again as a new member, if a healthy majority agrees"
          + " (default: ${DEFAULT-VALUE}).")
  boolean autoRepair = true;

  @Mixin
  ScheduleFlags backups = new ScheduleFlags();

  @Spec
  @Nullable CommandSpec spec;

  @Unmatched
  List<String> memberFlags = new ArrayList<>();

  @Override
  public Integer call() throws Exception {
    return switch (Settings.read(memberFlags, System.getenv(), this::peerKeys)) {
      case Settings.Request.Help(String text) -> print(text);
      case Settings.Request.Version _ -> print(String.join("\n", new Versions().getVersion()) + "\n");
      case Settings.Request.Start(Settings settings) -> serve(withJoinDefaults(settings));
    };
  }

  private Settings withJoinDefaults(Settings plain) throws IOException, ConfigException {
    var arguments = new JoinDefaults(memberFlags, System.getenv())
        .withDefaults(plain, ticket().isPresent(), HostName.read(), flags.reachableAddress());
    return arguments.equals(memberFlags) ? plain
        : ((Settings.Request.Start) Settings.read(arguments, System.getenv(), this::peerKeys)).settings();
  }

  private Optional<JoinTicket> ticket() {
    try {
      return Optional.ofNullable(join).filter(text -> !text.isBlank()).map(JoinTicket::parse);
    } catch (IllegalArgumentException malformed) {
      throw new UserError("--join: " + malformed.getMessage(), malformed);
    }
  }

  /** Parses {@code --api-virtual-address}. Once the store is open, the flag has the cluster's value. */
  private Optional<InetAddress> virtualAddress() {
    return virtualAddress.isEmpty() ? Optional.empty() : Optional.of(IpSyntax.parse(virtualAddress).orElseThrow(() ->
        new UserError("--api-virtual-address=" + virtualAddress + " is not an IP address: give a free address of the"
            + " servers' network")));
  }

  private Optional<VirtualApiAddress> checkedVirtualAddress() {
    return virtualAddress().map(address -> VirtualApiAddress.checked(address, flags, controllerFlags));
  }

  /** Checks the single sign-on flags, so that {@code keelson init} and {@code join} fail before installing anything. */
  public void checkSingleSignOn() throws IOException {
    var _ = flags.singleSignOn.settings(
        flags.serviceAccountIssuer, flags.authorizationModes, flags.authorizationPolicyFile);
  }

  private static int print(String text) {
    System.out.print(text);
    return 0;
  }

  private Map<String, String> peerKeys(Path dataDirectory) {
    return PeerKeys.in(certDir(dataDirectory)).flags(dataDirectory);
  }

  private Path certDir(Path dataDirectory) {
    return flags.certDir == null ? dataDirectory.resolve("pki") : flags.certDir;
  }

  private int serve(Settings settings) throws Exception {
    if (settings.features().console()) {
      throw new UserError("a server does not serve the console on etcd's client URLs, only on its Kubernetes API"
          + " port; remove ETCD_CONSOLE from the environment, or console from the file of --config-file");
    }
    var identity = SystemRandom.identity(settings.member().name());
    var certDir = certDir(settings.member().dataDirectory());
    var _ = checkedVirtualAddress();
    backups.check();
    var start = new ServerStart(new ServerStart.Options(flags, new SharedSettings(requireNonNull(spec)), protections,
        ticket(), insecureClientUrls, replacesKeys, replacesSettings, autoRepair), settings, certDir);
    if (witness) {
      WitnessFlags.check(requireNonNull(spec).commandLine().getParseResult(), settings, ticket().isPresent());
      return new WitnessProgram(flags, settings, certDir).run(start);
    }
    var started = new CompletableFuture<ServerStart.Started>();
    var program = new ApiProgram(flags, certDir, listeners(settings), (server, keys, closer) -> {
      // Start the controllers and scheduler first: their flags must be checked before this member is promoted.
      var virtual = checkedVirtualAddress();
      var servers = StoreServers.of(started.join().member().members());
      startControllersAndScheduler(identity, server,
          new ServerPeers(server, started.join().member().members(), servers), closer,
          lease -> Takeover.fenced(servers, new StoreFence(started.join().store(), lease.name(), identity)));
      started.join().member().reports().extend(report -> FailoverFindings.addMode(report, failover.mode));
      started.join().member().reports().extend(report -> ProtectionFindings.addNames(report, protections.names()));
      new ServerUpgrades(started.join().member(), settings, flags.adminKubeconfig(certDir))
          .startOnServer(server, closer);
      reportOnCluster(settings, certDir, started.join().member(), server, closer);
      StoreEndpoints.addTo(server.routes(), started.join().member());
      new ServerKeys(requireNonNull(spec), settings, certDir)
          .addTo(server, flags.advertisedUrl(), started.join(), closer);
      start.finish(started.join(), server, keys, closer);
      backupsOf(settings, certDir).start(started.join().member(), server, closer);
      manageVolumes(certDir, started.join().member(), server, closer);
      closer.add(FileRoutes.start(server, started.join().member(), settings.member().name(),
          settings.member().dataDirectory(), flags.adminKubeconfig(certDir)));
      closer.add(watchManifests(settings, started.join().member(), server));
      if (virtual.isPresent()) {
        closer.add(virtual.get().joinElection(server, servers));
      }
    });
    return program.run(settings.log(), closer -> {
      started.complete(start.openStore(closer));
      started.join().handover().onChange(program::reloadKeys);
      var _ = started.join().ended().thenAccept(program::requestExit);
      flags.names.setVirtualAddress(virtualAddress());
      flags.setReservesDnsAddress(controllerFlags.hasDns());
      flags.setOwnDevicePools(protections.has(Protection.DEVICE_POOLS));
      return started.join().encryption().store();
    });
  }

  private void reportOnCluster(Settings settings, Path certDir, RunningMember member, ApiServer server, Closer closer) {
    var members = MemberRoutes.addTo(server.routes(), member, new ServerFacts(flags.advertised(), flags.securePort,
        certDir, Optional.ofNullable(flags.tlsCertFile), SystemTime.CLOCK), closer);
    closer.add(Notifier.start(server, member, members::view, settings.member().dataDirectory(),
        flags.console.enabled ? flags.advertisedUrl() : ""));
    closer.add(ClusterMetrics.addTo(server, members::view));
  }

  private void manageVolumes(Path certDir, RunningMember member, ApiServer server, Closer closer) {
    var kubeconfig = flags.adminKubeconfig(certDir);
    var client = new RestClient(closer.add(new OwnApi(server.transport(User.SERVER), kubeconfig)));
    closer.add(TransferDriver.start(client, member.members()::leads, SystemRandom.seeded()));
    closer.add(ClaimControllers.start(client, member.members()::leads));
    if (protections.has(Protection.APPEND_ONLY_BACKUPS)) {
      var tickets = new RepositoryTickets(server.client(User.SERVER), SystemTime.CLOCK);
      server.mount(Repository.GATEWAY_PATH, closer.add(new ResticGateway(tickets)));
    }
  }

  private static ManifestWatcher watchManifests(Settings settings, RunningMember member, ApiServer server) {
    var user = new User("system:keelson:manifests", "", List.of("system:masters", "system:authenticated"), Map.of());
    var watcher = ManifestWatcher.start(new ManifestServer(settings.member().dataDirectory(), settings.member().name(),
        Long.toHexString(member.members().selfId()),
        () -> member.members().listLocally().join().stream().map(each -> Long.toHexString(each.id())).collect(toSet()),
        () -> server.client(user), SystemTime.CLOCK, SystemRandom.seeded()));
    member.reports().extend(watcher::addTo);
    return watcher;
  }

  private ScheduledBackups backupsOf(Settings settings, Path certDir) {
    var config = Optional.ofNullable(requireNonNull(spec).findOption("--config")).<Path>map(flag -> flag.getValue());
    var files = new ServerFiles(settings.member().dataDirectory(), certDir, config, backups.passphrase());
    return new ScheduledBackups(backups, files, settings.member().name(), SystemTime.CLOCK);
  }

  /** Returns all addresses on which the member listens. */
  private static List<InetSocketAddress> listeners(Settings settings) {
    return Stream.of(settings.client().places(), settings.client().metricsPlaces(), settings.member().peerPlaces())
        .flatMap(List::stream).map(TcpAddress::address).toList();
  }

  private void startControllersAndScheduler(String identity, ApiServer server, ServerPeers peers, Closer closer,
      Function<ObjectKey, Takeover> takeover) throws IOException {
    var controllers = controllerFlags.settings(ControllerKeys.of(server.keys()), flags.serviceRange);
    var roster = failover.start(new ControllerRoster(controllers), peers, closer);
    var accounts = new LocalAccounts(server);
    var informers = new InformerPool(accounts.program(), SystemRandom.seeded());
    // Without controllers, this server would hold the Lease and block the controllers of another process.
    if (!roster.enabled().isEmpty()) {
      closer.add(new Controllers(accounts, informers, roster, SystemTime.CLOCK, SystemRandom.seeded(),
          server.workMetrics())
          .elect(identity, takeover.apply(Controllers.LEASE)));
    }
    var defaults = SchedulerConfiguration.defaults();
    closer.add(FindingRoutes.addTo(server, SystemTime.CLOCK));
    closer.add(WhyRoutes.addTo(server, informers, defaults, controllers.network()));
    if (scheduler) {
      closer.add(new SchedulerRunner(accounts.scheduler(), informers, defaults, SystemTime.CLOCK, SystemRandom.seeded(),
          server.workMetrics().scheduler()).elect(identity, takeover.apply(SchedulerRunner.LEASE)));
    }
  }
}

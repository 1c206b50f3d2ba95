package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.config.TcpAddress;
import dev.keelson.api.lifecycle.Closer;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.program.controllers.ControllerFlags;
import dev.keelson.orchestrator.program.controllers.ControllerKeys;
import dev.keelson.orchestrator.program.controllers.ControllerRoster;
import dev.keelson.orchestrator.program.controllers.Controllers;
import dev.keelson.orchestrator.program.controllers.LocalAccounts;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.storage.local.LocalStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code keelson server}: a member of the store and the API server, in one process. */
@Command(
    name = "server",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Runs a member of the store, serves the Kubernetes API on it, runs controllers and scheduler.",
        "Takes etcd's flags too (etcd --help): --data-dir, --name, --initial-cluster and so on. Members speak TLS to",
        "each other unless their URLs begin with http://, and those on other machines need copies of --cert-dir."
    },
    footer = {"", "Example: keelson server --data-dir=/var/lib/keelson --listen-client-urls=http://127.0.0.1:2379"})
public final class ServerCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(ServerCommand.class);

  @Mixin
  ApiFlags flags = new ApiFlags();

  @Mixin
  ControllerFlags controllerFlags = new ControllerFlags();

  @Option(names = "--scheduler", paramLabel = "BOOL", arity = "0..1", defaultValue = "true", fallbackValue = "true",
      description = "Whether pods are scheduled by this process, when it is elected (default: ${DEFAULT-VALUE}).")
  boolean scheduler = true;

  @Option(names = "--insecure-client-urls", paramLabel = "BOOL", arity = "0..1", defaultValue = "false",
      fallbackValue = "true",
      description = "Allow other machines everything on http:// client URLs: keys under /registry, including Secrets,"
          + " snapshots, members and users. This bypasses the permissions of Kubernetes (default: ${DEFAULT-VALUE}).")
  boolean insecureClientUrls;

  @Unmatched
  List<String> memberFlags = new ArrayList<>();

  @Override
  public Integer call() throws Exception {
    return switch (Settings.read(memberFlags, System.getenv(), this::peerKeys)) {
      case Settings.Request.Help(String text) -> print(text);
      case Settings.Request.Version _ -> print(String.join("\n", new Versions().getVersion()) + "\n");
      case Settings.Request.Start(Settings settings) -> serve(settings);
    };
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
    var identity = SystemRandom.identity(settings.member().name());
    var certDir = certDir(settings.member().dataDirectory());
    var peerKeys = PeerKeys.in(certDir);
    var program = new ApiProgram(flags, certDir, listeners(settings), (server, keys, closing) -> {
      startInside(identity, server, keys, closing);
      closing.add(new KeyRenewal(KeyRenewal.PERIOD, () -> keys, _ -> peerKeys.ensure(settings)));
    });
    return program.run(closing -> {
      settings.notices().forEach(LOG::warn);
      new StoreExposure(settings).warnings(insecureClientUrls).forEach(LOG::warn);
      peerKeys.ensure(settings);
      var member = closing.add(
          RunningMember.start(settings, StoreExposure.reservation(insecureClientUrls), program::fault));
      member.ready().join();
      return new LocalStore(member.kv(), SystemTime.CLOCK);
    });
  }

  /** All that the member listens on. */
  private static List<InetSocketAddress> listeners(Settings settings) {
    return Stream.of(settings.client().places(), settings.client().metricsPlaces(), settings.member().peerPlaces())
        .flatMap(List::stream).map(TcpAddress::address).toList();
  }

  private void startInside(String identity, ApiServer server, ClusterKeys keys, Closer closing) throws IOException {
    var roster = new ControllerRoster(controllerFlags.settings(ControllerKeys.of(keys), flags.serviceRange));
    var accounts = new LocalAccounts(server);
    var informers = new InformerPool(accounts.program(), SystemRandom.seeded());
    // With none, it would lead and do nothing, while those of another process wait.
    if (!roster.wanted().isEmpty()) {
      closing.add(new Controllers(accounts, informers, roster, SystemTime.CLOCK, SystemRandom.seeded(), server.work())
          .elect(identity));
    }
    if (scheduler) {
      var usual = SchedulerConfiguration.usual();
      closing.add(new Scheduling(accounts.scheduler(), informers, usual, SystemTime.CLOCK, SystemRandom.seeded(),
          server.work().scheduler()).elect(identity));
    }
  }
}

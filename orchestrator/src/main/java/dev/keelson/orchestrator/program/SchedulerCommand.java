package dev.keelson.orchestrator.program;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.ClientProgram;
import dev.keelson.orchestrator.client.MeteredTransport;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.election.Takeover;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.codec.SettingsFile;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.program.controllers.ControllersConfiguration;
import dev.keelson.orchestrator.program.monitor.MonitorEndpoints;
import dev.keelson.orchestrator.program.monitor.MonitorFlags;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.scheduler.profile.BadConfiguration;
import dev.keelson.orchestrator.scheduler.profile.Configz;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.types.kubescheduler.v1.KubeSchedulerConfiguration;
import dev.keelson.orchestrator.zpages.FlagValues;
import dev.keelson.orchestrator.zpages.ZPages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code keelson scheduler}: the scheduler as a separate program. */
@Command(
    name = "scheduler",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Runs only the scheduler, like kube-scheduler.",
        "Several instances elect a leader. Start keelson server with --scheduler=false to disable its built-in"
            + " scheduler."
    },
    footer = {"", "Example: keelson scheduler --kubeconfig=/var/lib/keelson/pki/scheduler.conf"})
public final class SchedulerCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(SchedulerCommand.class);
  /** The default port of kube-scheduler. */
  private static final int PORT = 10_259;

  @Option(names = "--kubeconfig", paramLabel = "FILE", split = ",",
      description = "Path to a kubeconfig file. With several, separated by commas, the next is used when an API server"
          + " is unavailable (default: clientConnection.kubeconfig in --config).")
  List<Path> kubeconfigs = List.of();

  @Option(names = "--config", paramLabel = "FILE",
      description = "Path to a KubeSchedulerConfiguration file (default: one profile with the default plugins).")
  @Nullable Path config;

  @Option(names = "--leader-elect", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true",
      description = "Schedule pods only while this instance is the elected leader (default: leaderElection.leaderElect"
          + " in --config, or true).")
  @Nullable Boolean leaderElect;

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
      var source = config == null ? null : SettingsFile.read(config);
      var file = source == null ? SchedulerConfiguration.DEFAULT_FILE
          : KubeSchedulerConfiguration.of(source.plainObject());
      var configuration = source == null ? SchedulerConfiguration.defaults() : configuration(source);
      var transport = parts.add(ServerRing.read(kubeconfigs(configuration), servers, "kube-scheduler"));
      var client = new RestClient(new MeteredTransport(transport, metrics.client(), SystemTime.CLOCK));
      var informers = new InformerPool(client, SystemRandom.seeded());
      var scheduling = new SchedulerRunner(client, informers, configuration, SystemTime.CLOCK, SystemRandom.seeded(),
          metrics.scheduler());
      boolean elects = leaderElect == null ? configuration.leaderElect() : leaderElect;
      var election = ControllersConfiguration.election(elects, SchedulerRunner.LEASE);
      var endpoints = new MonitorEndpoints(metrics, Configz.of(file, configuration, election),
          new ZPages("kube-scheduler", Release.LATEST, () -> FlagValues.of(this), SystemTime.CLOCK));
      monitor.open(PORT, endpoints, client, SystemTime.CLOCK, SystemRandom.seeded(), parts);
      parts.add(elects ? scheduling.elect(SystemRandom.identity(), Takeover.onExpiry()) : scheduling.run());
    });
  }

  private List<Path> kubeconfigs(SchedulerConfiguration configuration) throws IOException {
    if (!kubeconfigs.isEmpty()) {
      return kubeconfigs;
    }
    return List.of(Path.of(configuration.kubeconfig().orElseThrow(
        () -> new IOException("no kubeconfig is specified: set --kubeconfig=FILE, or clientConnection.kubeconfig in"
            + " --config"))));
  }

  private static SchedulerConfiguration configuration(SettingsFile source) throws IOException {
    var file = KubeSchedulerConfiguration.of(source.plainObject());
    for (var warning : SchedulerConfiguration.warnings(file)) {
      LOG.warn("{}", source.error(warning).getMessage());
    }
    try {
      return SchedulerConfiguration.read(file);
    } catch (BadConfiguration refused) {
      throw source.error(String.valueOf(refused.getMessage()));
    }
  }
}

package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.Supervisor;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.operations.join.WitnessToken;
import dev.keelson.orchestrator.operations.status.ServerFacts;
import dev.keelson.orchestrator.operations.upgrade.ServerUpgrades;
import dev.keelson.orchestrator.operations.witness.WitnessKubeconfig;
import dev.keelson.orchestrator.operations.witness.WitnessReport;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.log.Logs;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@code keelson server --witness}: a voting member with the cluster's keys, and nothing of Kubernetes. */
final class WitnessProgram {
  private static final Logger LOG = LoggerFactory.getLogger(WitnessProgram.class);

  private final ApiFlags flags;
  private final Settings settings;
  private final Path certDir;
  private final Closer closer = new Closer();

  WitnessProgram(ApiFlags flags, Settings settings, Path certDir) {
    this.flags = flags;
    this.settings = settings;
    this.certDir = certDir;
  }

  /** Votes until a signal or a fault ends the process, and returns the exit code. */
  int run(ServerStart start) throws InterruptedException {
    Logs.start(settings.log().level(), settings.log().outputs(), settings.log().json());
    Runtime.getRuntime().addShutdownHook(Threads.platformFactory("stop").newThread(this::close));
    ExitReason reason;
    try {
      var started = start.openWitness(closer);
      followCluster(started);
      LOG.info("Running as a witness");
      new Supervisor(System.getenv()).notifyReady();
      reason = started.ended().join();
    } catch (IOException | DirectoryException refused) {
      reason = ExitReason.ofFailedStart(refused);
    } finally {
      Logs.errorsOnly(); // so that the reason is the last line: background tasks warn when the store is gone
      close();
    }
    LOG.error("{}", reason.sentence());
    return reason.removed() ? 0 : 1;
  }

  private void followCluster(ServerStart.Started started) throws IOException {
    var clock = SystemTime.CLOCK;
    var data = settings.member().dataDirectory();
    var kubeconfig = new WitnessKubeconfig(started.member(), data,
        new PkiDirectory(certDir, new Issuer(clock, new SecureRandom()), clock),
        flags.adminKubeconfig(certDir));
    closer.add(new KeyRenewal(clock, kubeconfig::renew).start(Workers.SYSTEM));
    closer.add(kubeconfig.start());
    started.handover().onChange(kubeconfig::renew);
    closer.add(WitnessToken.follow(started.store(), certDir, started.handover()));
    closer.add(started.handover().start());
    new ServerUpgrades(started.member(), settings, flags.adminKubeconfig(certDir)).startOnWitness(closer);
    var facts = new ServerFacts(flags.advertised(), 0, certDir, Optional.empty(), clock);
    started.member().reports().extend(new WitnessReport(facts, data)::addTo);
  }

  private void close() {
    var _ = ApiProgram.close(closer);
  }
}

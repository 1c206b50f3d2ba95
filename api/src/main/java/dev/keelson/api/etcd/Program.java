package dev.keelson.api.etcd;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.Causes;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Threads;
import dev.keelson.serving.http.server.ListenAddress;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.lifecycle.StopSignal;
import dev.keelson.serving.lifecycle.TrainedClasses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Runs a member as a standalone process, from start to exit code. The main thread starts the member and waits for a
 * fault. The shutdown hook "stop" closes it.
 */
final class Program {
  private static final Logger LOG = LoggerFactory.getLogger(Program.class);

  /** Bounds the shutdown, since the supervisor is waiting. Acknowledged writes are on disk in any case. */
  private static final Duration STOP_MAX = Duration.ofMillis(1_800);

  private static final int FAILED = 1;
  private static final int LEFT = 0;

  private final Settings settings;
  private final ExitCauses exitCauses = new ExitCauses();
  private final Closer parts = new Closer();
  private final Supervisor supervisor = new Supervisor(System.getenv());

  Program(Settings settings) {
    this.settings = settings;
  }

  /** Serves until a signal or a fault ends the process. Does not return. */
  void run() {
    try {
      Runtime.getRuntime().addShutdownHook(Threads.platformFactory("stop").newThread(this::stop));
      start();
    } catch (DirectoryException | IOException refused) {
      fail(Causes.of(refused));
    }
    switch (exitCauses.await()) {
      case ExitCauses.Ending.Fault fault -> fail(fault.sentence());
      case ExitCauses.Ending.Expelled _ -> leave();
    }
  }

  private void start() throws DirectoryException, IOException {
    RunningMember member = parts.add(RunningMember.start(settings, exitCauses));
    var _ = member.ready().thenRun(() -> announce(member));
  }

  private void announce(RunningMember member) {
    LOG.info("ready to serve client requests");
    for (ListenAddress listener : member.clientListeners()) {
      if (listener.plain()) {
        announce(listener.address(), "serving client traffic insecurely; this is strongly discouraged!");
      }
      if (listener.tls().isPresent()) {
        announce(listener.address(), "serving client traffic securely");
      }
    }
    supervisor.ready();
    TrainedClasses.initializeInBackground(SystemTime.CLOCK::monotonicNanos);
  }

  private static void announce(SocketAddress address, String what) {
    var text = address instanceof InetSocketAddress tcp
        ? tcp.getAddress().getHostAddress() + ":" + tcp.getPort()
        : address.toString();
    LOG.atInfo().addKeyValue("traffic", "grpc+http").addKeyValue("address", text).log(what);
  }

  /** Exits with code 0, as a removed etcd member does. */
  private static void leave() {
    LOG.error(ExitCauses.EXPELLED);
    LOG.warn("data-dir used by this member must be removed");
    System.exit(LEFT);
  }

  private static void fail(String sentence) {
    LOG.atError().log(sentence);
    System.exit(FAILED);
  }

  private LoggingEventBuilder own(LoggingEventBuilder line) {
    return line.addKeyValue("name", settings.member().name())
        .addKeyValue("data-dir", settings.member().dataDirectory())
        .addKeyValue("advertise-peer-urls", settings.cluster().peerUrls())
        .addKeyValue("advertise-client-urls", settings.cluster().clientUrls());
  }

  /** Runs when the process is asked to stop, for whatever reason. */
  private void stop() {
    StopSignal.received().ifPresent(
        signal -> LOG.atInfo().addKeyValue("signal", signal.text()).log("received signal; shutting down"));
    own(LOG.atInfo()).log("closing etcd server");
    Thread closing = Threads.startPlatform("close", parts::close);
    try {
      if (!closing.join(STOP_MAX)) {
        LOG.info("exiting before all files are closed; acknowledged writes are on disk");
      }
      own(LOG.atInfo()).log("closed etcd server"); // scripts wait for this line
      supervisor.ended();
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}

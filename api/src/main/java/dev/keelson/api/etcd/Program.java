package dev.keelson.api.etcd;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.Causes;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Threads;
import dev.keelson.serving.http.server.ListenAddress;
import dev.keelson.serving.lifecycle.AotClassInitializer;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.lifecycle.StopSignal;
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
  private static final Duration STOP_TIMEOUT = Duration.ofMillis(1_800);

  private static final int EXIT_FAILURE = 1;
  private static final int EXIT_REMOVED = 0;

  private final Settings settings;
  private final ExitCauses exitCauses = new ExitCauses();
  private final Closer closer = new Closer();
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
      case ExitCauses.Exit.Fault fault -> fail(fault.message());
      case ExitCauses.Exit.Expelled _ -> exitAsRemoved();
    }
  }

  private void start() throws DirectoryException, IOException {
    RunningMember member = closer.add(RunningMember.start(settings, exitCauses));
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
    supervisor.notifyReady();
    AotClassInitializer.initializeInBackground(SystemTime.CLOCK::monotonicNanos);
  }

  private static void announce(SocketAddress address, String what) {
    var text = address instanceof InetSocketAddress tcp
        ? tcp.getAddress().getHostAddress() + ":" + tcp.getPort()
        : address.toString();
    LOG.atInfo().addKeyValue("traffic", "grpc+http").addKeyValue("address", text).log(what);
  }

  /** Exits with code 0, as a removed etcd member does. */
  private static void exitAsRemoved() {
    LOG.error(ExitCauses.REMOVED);
    LOG.warn("data-dir used by this member must be removed");
    System.exit(EXIT_REMOVED);
  }

  private static void fail(String sentence) {
    LOG.atError().log(sentence);
    System.exit(EXIT_FAILURE);
  }

  private LoggingEventBuilder withMemberFields(LoggingEventBuilder line) {
    return line.addKeyValue("name", settings.member().name())
        .addKeyValue("data-dir", settings.member().dataDirectory())
        .addKeyValue("advertise-peer-urls", settings.cluster().peerUrls())
        .addKeyValue("advertise-client-urls", settings.cluster().clientUrls());
  }

  /** Runs when the process is asked to stop, for whatever reason. */
  private void stop() {
    StopSignal.received().ifPresent(
        signal -> LOG.atInfo().addKeyValue("signal", signal.text()).log("received signal; shutting down"));
    withMemberFields(LOG.atInfo()).log("closing etcd server");
    Thread closing = Threads.startPlatform("close", closer::close);
    try {
      if (!closing.join(STOP_TIMEOUT)) {
        LOG.info("exiting before all files are closed; acknowledged writes are on disk");
      }
      withMemberFields(LOG.atInfo()).log("closed etcd server"); // scripts wait for this line
      supervisor.exitWithStopSignal();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.Supervisor;
import dev.keelson.api.etcd.config.LogSettings;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.HostName;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.PkiLimits;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.log.Logs;
import dev.keelson.serving.memory.Headroom;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an API server, from reading its keys to the exit code. The main thread runs it. The shutdown hook closes the
 * parts, unless {@link #isExiting} shows that the main thread does.
 */
final class ApiProgram {
  private static final Logger LOG = LoggerFactory.getLogger(ApiProgram.class);

  /** The time limit for closing, because a supervisor that sent SIGTERM waits for the process to exit. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  private final ApiFlags flags;
  private final Path certDir;
  private final List<InetSocketAddress> storeAddresses;
  private final InProcess inProcess;
  private final Closer parts = new Closer();
  private final CompletableFuture<ExitReason> exitReason = new CompletableFuture<>();
  private final CompletableFuture<ApiServer> opened = new CompletableFuture<>();
  private volatile boolean isExiting;

  @FunctionalInterface
  interface StoreOpener {
    ObjectStore open(Closer closer) throws Exception;
  }

  /** Starts the other components that run in the server's process. */
  @FunctionalInterface
  interface InProcess {
    InProcess NONE = (_, _, _) -> { };

    void start(ApiServer server, ClusterKeys keys, Closer closer) throws IOException, InterruptedException;
  }

  ApiProgram(ApiFlags flags, Path defaultCertDir, List<InetSocketAddress> storeAddresses, InProcess inProcess) {
    this.flags = flags;
    this.storeAddresses = storeAddresses;
    this.inProcess = inProcess;
    this.certDir = flags.certDir == null ? defaultCertDir : flags.certDir;
  }

  /** Serves until a signal or a fault ends the process. */
  int run(LogSettings log, StoreOpener opener) throws Exception {
    Logs.start(log.level(), log.outputs(), log.json());
    Headroom.maintain();
    Runtime.getRuntime().addShutdownHook(Threads.platformFactory("stop").newThread(this::stop));
    try {
      // A wrong flag is reported before the store has joined its cluster.
      var _ = flags.settings(storeAddresses);
      var _ = flags.keys();
      var store = opener.open(parts);
      var settings = flags.settings(storeAddresses); // with the flags that were inherited from the cluster
      flags.warnings().forEach(LOG::warn);
      var renewal = new KeyRenewal(SystemTime.CLOCK, () -> opened.join().replaceCertificates(ensureKeys()));
      var keys = ensureKeys();
      var server = parts.add(ApiServer.open(store, settings, keys, SystemTime.CLOCK, new SecureRandom()));
      opened.complete(server);
      inProcess.start(server, keys, parts);
      server.routes().complete();
      parts.add(renewal.start(Workers.SYSTEM));
      LOG.atInfo().addKeyValue("addresses", server.addresses()).log("Serving securely");
      LOG.info("ready to serve client requests");
      new Supervisor(System.getenv()).notifyReady();
    } catch (IOException | DirectoryException refused) {
      closeQuietly();
      LOG.error("{}", ExitReason.ofFailedStart(refused).sentence());
      return 1;
    } catch (UserError refused) {
      closeQuietly();
      throw refused;
    }
    var reason = exitReason.join();
    closeQuietly();
    LOG.error("{}", reason.sentence());
    return reason.removed() ? 0 : 1;
  }

  /** Loads rotated keys, and renews the certificates that the former keys signed. Thread-safe. */
  void reloadKeys() throws IOException {
    var keys = ensureKeys();
    opened.join().keys().set(keys);
    opened.join().replaceCertificates(keys);
  }

  /** Makes {@link #run} return. Thread-safe. */
  void requestExit(ExitReason reason) {
    exitReason.complete(reason);
  }

  /** Closes without logging warnings, so that the reason for the exit is the last line of the log. */
  private void closeQuietly() {
    isExiting = true;
    Logs.errorsOnly();
    var _ = close(parts);
  }

  /** Reads the keys, and writes the certificates and kubeconfigs that are due. */
  ClusterKeys ensureKeys() throws IOException {
    var issuer = new Issuer(SystemTime.CLOCK, new SecureRandom());
    var directory = new PkiDirectory(certDir, issuer, SystemTime.CLOCK);
    if (flags.tlsCertFile == null) {
      directory.setExtraNames(flags.names.all());
    }
    var keys = directory.ensure(flags.keys(), names().union(flags.names.all()));
    flags.frontProxy.check(keys);
    if (keys.signer().isPresent()) {
      var file = flags.adminKubeconfig(certDir);
      var server = "https://" + host() + ":" + flags.securePort;
      var admin = CertificateSpec.client("kubernetes-admin", List.of("system:masters"), PkiLimits.LIFETIME);
      directory.ensurePersonalKubeconfig(file, server, keys, admin);
      LOG.atInfo().addKeyValue("kubeconfig", file.toAbsolutePath()).log("Kubeconfig for the administrator is ready");
      // These kubeconfigs are for users who run the two programs separately.
      for (var program : List.of("controller-manager", "scheduler")) {
        directory.ensureKubeconfig(certDir.resolve(program + ".conf"), server, keys,
            CertificateSpec.client("system:kube-" + program, List.of(), PkiLimits.LIFETIME));
      }
    }
    return keys;
  }

  private ServingNames names() throws IOException {
    var addresses = new ArrayList<InetAddress>();
    addresses.add(InetAddress.getLoopbackAddress());
    addresses.add(InetAddress.getByName(host()));
    addresses.add(InetAddress.getByName(flags.advertised()));
    addresses.add(flags.firstServiceAddress());
    return ServingNames.ofApiServer(HostName.read(), addresses);
  }

  /** Returns the host for the kubeconfigs on this machine. */
  private String host() {
    if (!new InetSocketAddress(flags.bindAddress, 0).getAddress().isAnyLocalAddress()) {
      return flags.bindAddress;
    }
    return flags.advertiseAddress == null
        ? InetAddress.getLoopbackAddress().getHostAddress() : flags.advertiseAddress;
  }

  /** The shutdown hook. Drains requests before the virtual address, leases and store leadership are handed over. */
  private void stop() {
    try {
      if (!isExiting && opened.isDone()) {
        LOG.info("Shutting down: leaving the endpoints and finishing requests");
        opened.join().shutDownGracefully(flags.shutdown.delay());
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    if (!isExiting && close(parts)) {
      LOG.info("closed");
    }
  }

  /** Closes the parts, and returns whether that finished in time. */
  static boolean close(Closer parts) {
    try {
      return Threads.startPlatform("close", parts::close).join(STOP_TIMEOUT);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}

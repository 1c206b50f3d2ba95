package dev.keelson.api.etcd;

import dev.keelson.api.etcd.auth.Reservation;
import dev.keelson.api.etcd.browse.StoreRoutes;
import dev.keelson.api.etcd.cluster.ClusterFormat;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.config.TcpAddress;
import dev.keelson.api.etcd.config.UnixSocket;
import dev.keelson.api.etcd.local.LocalKv;
import dev.keelson.api.etcd.local.LocalMembers;
import dev.keelson.api.etcd.local.MemberReports;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.serving.http.server.ListenAddress;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of a cluster in this process. It serves etcd's ports, and offers direct access to other code in the
 * process. Closing it stops the member. Thread-safe.
 */
public final class RunningMember implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunningMember.class);

  private final Closer closer;
  private final Server server;

  private RunningMember(Closer closer, Server server) {
    this.closer = closer;
    this.server = server;
  }

  /**
   * Opens the data directory and starts its member, or a new one.
   *
   * @param fault is called at most once, from any thread, when this member cannot continue or was removed; the process
   *     must exit then
   * @throws DirectoryException when the data directory cannot be used, with the remedy
   * @throws IOException when a port or a file cannot be opened
   */
  public static RunningMember start(Settings settings, BiConsumer<String, Throwable> fault)
      throws DirectoryException, IOException {
    return start(settings, Reservation.NONE, fault);
  }

  /** Starts a member for a program that reserves keys of its own in the store. */
  public static RunningMember start(Settings settings, Reservation reservation, BiConsumer<String, Throwable> fault)
      throws DirectoryException, IOException {
    var exitCauses = new ExitCauses();
    RunningMember member = open(settings, reservation, exitCauses);
    exitCauses.onFault(fault);
    return member;
  }

  static RunningMember start(Settings settings, ExitCauses exitCauses) throws DirectoryException, IOException {
    return open(settings, Reservation.NONE, exitCauses);
  }

  private static RunningMember open(Settings settings, Reservation reservation, ExitCauses exitCauses)
      throws DirectoryException, IOException {
    ThreadPriority.lowerCompiler();
    var closer = new Closer();
    try {
      return start(settings, reservation, exitCauses, closer);
    } catch (DirectoryException | IOException | RuntimeException refused) {
      closer.close();
      throw refused;
    }
  }

  private static RunningMember start(Settings settings, Reservation reservation, ExitCauses exitCauses, Closer closer)
      throws DirectoryException, IOException {
    DataDirectory directory = closer.add(DataDirectory.open(settings.member().dataDirectory()));
    SecurePorts secure = SecurePorts.open(settings);
    Boot boot = Boot.of(settings, directory, secure.peers());
    Identity identity = boot.identity();
    LOG.atInfo()
        .addKeyValue("name", settings.member().name())
        .addKeyValue("data-dir", settings.member().dataDirectory())
        .addKeyValue("member-id", Long.toHexString(identity.memberId()))
        .addKeyValue("cluster-id", Long.toHexString(identity.clusterId()))
        .addKeyValue("initial-advertise-peer-urls", settings.cluster().peerUrls())
        .addKeyValue("advertise-client-urls", settings.cluster().clientUrls())
        .log("starting an etcd server");
    Server server = new Wiring(settings, directory, boot, secure, exitCauses, closer, reservation).start();
    LOG.atInfo()
        .addKeyValue("local-member-id", Long.toHexString(identity.memberId()))
        .addKeyValue("initial-advertise-peer-urls", settings.cluster().peerUrls())
        .addKeyValue("listen-peer-urls", Stream.concat(urls(settings.member().peerPlaces()).stream(),
            settings.member().peerSockets().stream().map(UnixSocket::url)).toList())
        .addKeyValue("advertise-client-urls", settings.cluster().clientUrls())
        .addKeyValue("listen-client-urls", urls(settings.client().places()))
        .addKeyValue("listen-metrics-urls", urls(settings.client().metricsPlaces()))
        .log("now serving peer/client/metrics");
    return new RunningMember(closer, server);
  }

  /** Whether the cause of a fault is that the cluster has removed this member. */
  public static boolean isRemoval(Throwable cause) {
    return ExitCauses.REMOVED.equals(cause.getMessage());
  }

  private static List<String> urls(List<TcpAddress> addresses) {
    return addresses.stream().map(TcpAddress::url).toList();
  }

  public LocalKv kv() {
    return server.kv();
  }

  public LocalMembers members() {
    return server.members();
  }

  public MemberReports reports() {
    return server.reports();
  }

  public ClusterFormat format() {
    return server.format();
  }

  /** Returns the console's store routes, for a program that authorizes the requests itself. */
  public StoreRoutes routes() {
    return server.routes();
  }

  /** Returns the page {@code /metrics}, for a program that serves it on a port of its own. Needs no quorum. */
  public CompletableFuture<byte[]> metrics() {
    return server.operations().metrics();
  }

  /** Completes when the cluster has a leader and knows this member. */
  public CompletableFuture<Void> ready() {
    return server.ready();
  }

  List<ListenAddress> clientListeners() {
    return server.clientListeners();
  }

  /** Returns the TCP addresses of the client listeners. */
  public List<InetSocketAddress> clientAddresses() {
    return server.clientAddresses();
  }

  /** Stops the member, waiting up to about two seconds for running work. Idempotent. */
  @Override
  public void close() {
    closer.close();
  }
}

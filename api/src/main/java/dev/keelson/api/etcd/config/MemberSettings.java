package dev.keelson.api.etcd.config;

import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Settings of this member alone. If {@code logDirectory} is empty, the Raft log is in the data directory. */
public record MemberSettings(
    String name,
    Path dataDirectory,
    String logDirectory,
    List<TcpAddress> peerPlaces,
    List<UnixSocket> peerSockets,
    TlsSettings peerTls,
    Timing timing,
    long snapshotEntries,
    boolean fsync) {
  /** How fast the cluster notices a lost leader. */
  public record Timing(Duration heartbeat, Duration electionTimeout) {}

  public MemberSettings {
    peerPlaces = List.copyOf(peerPlaces);
    peerSockets = List.copyOf(peerSockets);
  }

  /** Returns the TCP and Unix addresses on which this member listens for peers. */
  public List<SocketAddress> peerAddresses() {
    return Stream.<SocketAddress>concat(peerPlaces.stream().map(TcpAddress::address),
        peerSockets.stream().map(socket -> UnixDomainSocketAddress.of(socket.file()))).toList();
  }

  static MemberSettings read(FlagValues values) throws ConfigException {
    TlsSettings peerTls = TlsSettings.forPeers(values);
    List<TcpAddress> addresses = Urls.bindable(values, "listen-peer-urls", peerTls);
    List<UnixSocket> sockets = Urls.sockets(values, "listen-peer-urls", peerTls);
    if (Stream.concat(addresses.stream().map(TcpAddress::secure), sockets.stream().map(UnixSocket::secure))
        .distinct().count() > 1) {
      throw values.invalidValue("listen-peer-urls",
          "use http:// URLs or https:// URLs, not both; unix:// counts as http://,"
          + " and unixs:// as https://");
    }
    return new MemberSettings(
        name(values),
        dataDirectory(values),
        values.text("wal-dir"),
        addresses,
        sockets,
        peerTls,
        timing(values),
        values.number("snapshot-count", 1, Long.MAX_VALUE),
        !values.bool("unsafe-no-fsync"));
  }

  private static String name(FlagValues values) {
    return values.text("name").isEmpty() ? "default" : values.text("name");
  }

  static Path dataDirectory(FlagValues values) {
    return Path.of(values.text("data-dir").isEmpty() ? name(values) + ".etcd" : values.text("data-dir"));
  }

  private static Timing timing(FlagValues values) throws ConfigException {
    long heartbeatMillis = values.number("heartbeat-interval", 1, 10_000);
    long electionMillis = values.number("election-timeout", 1, 50_000);
    if (5 * heartbeatMillis > electionMillis) {
      throw new ConfigException("--election-timeout[" + electionMillis + "ms] should be at least as 5 times as "
          + "--heartbeat-interval[" + heartbeatMillis + "ms]. See 'etcd --help'.");
    }
    return new Timing(Duration.ofMillis(heartbeatMillis), Duration.ofMillis(electionMillis));
  }
}

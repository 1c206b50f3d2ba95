package dev.keelson.api.etcd;

import dev.keelson.api.etcd.config.ClientSettings;
import dev.keelson.api.etcd.config.MemberSettings;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.config.TcpAddress;
import dev.keelson.api.etcd.config.TlsSettings;
import dev.keelson.api.etcd.config.UnixSocket;
import dev.keelson.api.etcd.tls.PortTls;
import dev.keelson.base.time.SystemTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** TLS for a member's ports, if their URLs use it. */
record SecurePorts(Optional<PortTls> clients, Optional<PortTls> peers) {
  /** The directory in which etcd keeps its self-signed certificates. */
  private static final String FIXTURES = "fixtures";

  static SecurePorts open(Settings settings) throws IOException {
    Instant now = SystemTime.CLOCK.instant();
    MemberSettings member = settings.member();
    Path certDirectory = member.dataDirectory().resolve(FIXTURES);
    ClientSettings client = settings.client();
    List<TcpAddress> forClients = Stream.concat(client.places().stream(), client.metricsPlaces().stream()).toList();
    ClientSettings.Sockets sockets = client.sockets();
    return new SecurePorts(
        open(client.tls(), certDirectory.resolve("client"), forClients,
            Stream.concat(sockets.clients().stream(), sockets.metrics().stream()).toList(), now),
        open(member.peerTls(), certDirectory.resolve("peer"), member.peerPlaces(), member.peerSockets(), now));
  }

  private static Optional<PortTls> open(
      TlsSettings tls, Path certDirectory, List<TcpAddress> addresses, List<UnixSocket> sockets, Instant now)
      throws IOException {
    if (addresses.stream().noneMatch(TcpAddress::secure) && sockets.stream().noneMatch(UnixSocket::secure)) {
      return Optional.empty();
    }
    var hosts = Stream.concat(
        addresses.stream().map(tcp -> tcp.address().getHostString()), sockets.stream().map(_ -> "localhost"));
    return Optional.of(PortTls.open(tls, certDirectory, hosts.distinct().toList(), now));
  }
}

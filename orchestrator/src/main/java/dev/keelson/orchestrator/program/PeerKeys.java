package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.config.TcpAddress;
import dev.keelson.api.etcd.config.UnixSocket;
import dev.keelson.api.etcd.local.NewMember;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Generates certificates for TLS between members, unless the operator has configured some or uses http:// peer URLs. As
 * with kubeadm, they are in the subdirectory {@code etcd} of the certificate directory. Members on other machines need
 * copies of the CA.
 */
record PeerKeys(Path directory) {
  static PeerKeys in(Path certDir) {
    return new PeerKeys(certDir.resolve("etcd"));
  }

  /** Returns defaults for etcd's flags: the generated files, and peer URLs for a member that is given none. */
  Map<String, String> flags(Path dataDirectory) {
    String url = isPlain(dataDirectory) ? "http://localhost:2380" : "https://localhost:2380";
    return Map.of("peer-cert-file", certificate(), "peer-key-file", file("peer.key"),
        "peer-trusted-ca-file", file("ca.crt"), "peer-client-cert-auth", "true",
        "listen-peer-urls", url, "initial-advertise-peer-urls", url);
  }

  /** Whether the member was created without peer TLS, as in earlier releases. A cluster keeps its URL scheme. */
  private boolean isPlain(Path dataDirectory) {
    var member = dataDirectory.resolve("member");
    boolean isLeftByFailedJoin = Files.exists(member.resolve("lock")) && !NewMember.exists(dataDirectory);
    return Files.exists(member) && !isLeftByFailedJoin && !Files.exists(Path.of(certificate()));
  }

  private String certificate() {
    return file("peer.crt");
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  boolean areUsedBy(Settings settings) {
    boolean secure = settings.member().peerPlaces().stream().anyMatch(TcpAddress::secure)
        || settings.member().peerSockets().stream().anyMatch(UnixSocket::secure);
    return secure && settings.member().peerTls().own().certificate().equals(certificate());
  }

  /** Generates and renews the certificates, unless the operator has configured some or uses no TLS. */
  void ensure(Settings settings) throws IOException {
    if (!areUsedBy(settings)) {
      return;
    }
    var hosts = Stream.concat(
        settings.cluster().peerUrls().stream()
            .map(url -> Objects.requireNonNullElse(URI.create(url).getHost(), "localhost")),
        settings.member().peerPlaces().stream().map(listener -> listener.address().getHostString())).toList();
    new PkiDirectory(directory, new Issuer(SystemTime.CLOCK, new SecureRandom()), SystemTime.CLOCK)
        .ensurePeer(ServingNames.ofMember(hosts));
  }
}

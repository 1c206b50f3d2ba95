package dev.keelson.api.etcd.tls;

import dev.keelson.base.Causes;
import dev.keelson.base.time.Time;
import dev.keelson.serving.http.tls.TlsFailure;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs failed TLS handshakes with etcd's messages and fields, which operators search for. Thread-safe. */
final class HandshakeLog {
  private static final Logger LOG = LoggerFactory.getLogger(HandshakeLog.class);
  /** Limits the distinct lines per period, because anybody can cause a failure and members retry at once. */
  private static final int LINES_MAX = 10;
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final Time time;
  private final Set<String> logged = new HashSet<>();
  private long periodStartNanos;

  HandshakeLog(Time time) {
    this.time = time;
    this.periodStartNanos = time.monotonicNanos();
  }

  /** @param endpoint client or peer */
  void logRejected(String endpoint, @Nullable SocketAddress from, Throwable cause) {
    Optional<RefusedCertificate> refused = Causes.find(cause, RefusedCertificate.class);
    String host = from instanceof InetSocketAddress tcp ? host(tcp.getAddress()) : "@";
    error(cause).filter(error -> isNew(host + error + refused.map(known -> known.dnsNames))).ifPresent(error -> {
      LoggingEventBuilder line = LOG.atWarn()
          .addKeyValue("remote-addr", from instanceof InetSocketAddress tcp ? host + ":" + tcp.getPort() : host)
          .addKeyValue("server-name", refused.map(known -> known.serverName).orElse(""));
      if (refused.isPresent()) {
        line = line.addKeyValue("ip-addresses", refused.get().ipAddresses)
            .addKeyValue("dns-names", refused.get().dnsNames);
      }
      line.addKeyValue("error", error).log("rejected connection on " + endpoint + " endpoint");
    });
  }

  void logUnreachable(String peerUrl, Throwable cause) {
    error(cause).filter(error -> isNew(peerUrl + error)).ifPresent(error ->
        LOG.atWarn().addKeyValue("address", peerUrl).addKeyValue("error", error).log("failed to reach the peer URL"));
  }

  private static String host(InetAddress address) {
    return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
  }

  /** Returns empty unless TLS has failed. Java refuses a certificate as "unknown" where Go calls it "bad". */
  private static Optional<String> error(Throwable cause) {
    return Causes.find(cause, SSLException.class).map(TlsFailure::text)
        .map(text -> text.replaceFirst("^(remote error: tls:) unknown certificate$", "$1 bad certificate"));
  }

  private synchronized boolean isNew(String line) {
    long now = time.monotonicNanos();
    if (now - periodStartNanos >= PERIOD.toNanos()) {
      periodStartNanos = now;
      logged.clear();
    }
    return logged.size() < LINES_MAX && logged.add(line);
  }
}

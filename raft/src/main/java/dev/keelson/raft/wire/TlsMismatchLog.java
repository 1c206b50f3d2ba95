package dev.keelson.raft.wire;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why members with different TLS settings cannot connect, and what to do. It logs rarely, because members retry
 * all the time, and anybody else can cause such failures. Only the replica's loop calls it.
 */
final class TlsMismatchLog {
  private static final Logger LOG = LoggerFactory.getLogger(TlsMismatchLog.class);
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);
  private static final String SCHEME_REMEDY = "peer URLs must be all http:// or all https://, and a cluster keeps the"
      + " scheme it was created with; correct --listen-peer-urls, --initial-advertise-peer-urls and"
      + " --initial-cluster of the members that were added or changed last";
  private static final String CA_REMEDY = "each member needs a certificate from a CA that the others trust"
      + " (--peer-trusted-ca-file); for keelson server without that flag, copy etcd/ca.crt and etcd/ca.key in"
      + " --cert-dir from the first member; also compare the clocks";

  private final Consumer<String> log;
  private Optional<Long> loggedNanos = Optional.empty();

  TlsMismatchLog() {
    this(LOG::warn);
  }

  TlsMismatchLog(Consumer<String> log) {
    this.log = log;
  }

  /** Reports a peer that used TLS on a port without TLS. */
  void unexpectedTls(ChannelHandlerContext caller) {
    logRateLimited(caller, "uses TLS, but this member does not: " + SCHEME_REMEDY);
  }

  /** Must be called when a connection broke, for any reason; most are ignored here. */
  void connectionFailed(ChannelHandlerContext other, Throwable cause) {
    for (var why = cause; why != null; why = why.getCause()) {
      if (why instanceof NotSslRecordException) {
        logRateLimited(other, "does not use TLS, but this member does: " + SCHEME_REMEDY);
        return;
      }
      if (why instanceof SslHandshakeTimeoutException) {
        logRateLimited(other,
            "did not finish the TLS handshake in time; one of the machines or the network may be overloaded");
        return;
      }
      if (why instanceof SSLException && isAboutCertificates(why)) {
        logRateLimited(other, "and this member do not accept each other's certificates (" + why.getMessage() + "): "
            + CA_REMEDY);
        return;
      }
      if (why instanceof SSLHandshakeException) {
        logRateLimited(other, "and this member failed in the TLS handshake: " + why.getMessage());
        return;
      }
    }
  }

  /** The peer's verdict arrives as an alert, which only the message names. */
  private static boolean isAboutCertificates(Throwable failure) {
    return failure.getCause() instanceof CertificateException
        || String.valueOf(failure.getMessage()).matches("(?is).*(certificate|unknown.(ca|authority)).*");
  }

  private void logRateLimited(ChannelHandlerContext other, String what) {
    long now = other.executor().ticker().nanoTime();
    if (loggedNanos.isEmpty() || now - loggedNanos.get() >= LOG_INTERVAL.toNanos()) {
      loggedNanos = Optional.of(now);
      log.accept("the peer at " + other.channel().remoteAddress() + " " + what);
    }
  }
}

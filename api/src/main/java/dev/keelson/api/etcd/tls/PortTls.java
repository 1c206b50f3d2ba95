package dev.keelson.api.etcd.tls;

import dev.keelson.api.etcd.config.TlsSettings;
import dev.keelson.base.CipherOrder;
import dev.keelson.base.time.SystemTime;
import dev.keelson.raft.PeerTls;
import dev.keelson.serving.http.tls.Tls;
import dev.keelson.serving.http.tls.TlsEngines;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** TLS of the client ports, or of the peer ports, as etcd's flags describe it. Thread-safe. */
public final class PortTls implements TlsEngines, PeerTls {
  private final TlsSettings settings;
  private final ReloadingSslContext serverContext;
  private final ReloadingSslContext clientContext;
  private final HandshakeLog log = new HandshakeLog(SystemTime.CLOCK);

  private PortTls(TlsSettings settings, ReloadingSslContext serverContext, ReloadingSslContext clientContext) {
    this.settings = settings;
    this.serverContext = serverContext;
    this.clientContext = clientContext;
  }

  /**
   * Reads the files, or generates a certificate.
   *
   * @param directory where generated certificates are stored
   * @param hosts the names in a generated certificate
   * @throws IOException when a file cannot be used, with its name
   */
  public static PortTls open(TlsSettings settings, Path directory, Collection<String> hosts, Instant now)
      throws IOException {
    boolean selfSigned = settings.selfSignedYears() > 0;
    TlsSettings.CertAndKey own = settings.own();
    TlsSettings.CertAndKey asClient = settings.asClient();
    if (selfSigned) {
      own = SelfSigned.loadOrGenerate(directory, hosts, settings.selfSignedYears(), now);
      asClient = own;
    }
    if (!settings.dialect().ciphers().isEmpty()) { // the check loads all of the JDK's root certificates
      refuseUnknownCiphers(settings.dialect().ciphers());
    }
    var serverContext = new ReloadingSslContext(own, settings.clients(), selfSigned);
    return new PortTls(settings, serverContext,
        asClient.equals(own) ? serverContext : new ReloadingSslContext(asClient, settings.clients(), selfSigned));
  }

  private static void refuseUnknownCiphers(List<String> ciphers) throws IOException {
    try {
      var known = Arrays.asList(SSLContext.getDefault().getSupportedSSLParameters().getCipherSuites());
      for (String cipher : ciphers) {
        if (!known.contains(cipher)) {
          throw new IOException("unexpected TLS cipher suite \"" + cipher + "\"; correct --cipher-suites");
        }
      }
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("TLS is not available", missing);
    }
  }

  /** Returns a server-side engine for a client's connection. */
  @Override
  public SSLEngine engine() {
    var engine = Tls.serverEngine(serverContext.current());
    restrict(engine);
    boolean needsClientCert = settings.clients().proveThemselves() || !settings.clients().authorities().isEmpty();
    engine.setNeedClientAuth(needsClientCert);
    return engine;
  }

  @Override
  public SSLEngine serverEngine() {
    return engine();
  }

  @Override
  public SSLEngine clientEngine(String host, int port) {
    var engine = clientContext.current().createSSLEngine(host, port);
    engine.setUseClientMode(true);
    engine.setEnabledCipherSuites(CipherOrder.fastestFirst(Stream.of(engine.getEnabledCipherSuites())));
    restrict(engine);
    if (settings.selfSignedYears() == 0) {
      var parameters = engine.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      engine.setSSLParameters(parameters);
    }
    return engine;
  }

  private void restrict(SSLEngine engine) {
    engine.setEnabledProtocols(settings.dialect().protocols().toArray(String[]::new));
    if (!settings.dialect().ciphers().isEmpty()) {
      // As in etcd, the TLS 1.3 suites cannot be restricted.
      engine.setEnabledCipherSuites(Stream.concat(
              Arrays.stream(engine.getEnabledCipherSuites()).filter(cipher -> !cipher.contains("_WITH_")),
              settings.dialect().ciphers().stream())
          .toArray(String[]::new));
    }
  }

  @Override
  public void handshakeFailed(@Nullable SocketAddress from, Throwable cause) {
    log.logRejected("client", from, cause);
  }

  @Override
  public void inboundFailed(@Nullable SocketAddress from, Throwable cause) {
    log.logRejected("peer", from, cause);
  }

  @Override
  public void outboundFailed(String url, Throwable cause) {
    log.logUnreachable(url, cause);
  }
}

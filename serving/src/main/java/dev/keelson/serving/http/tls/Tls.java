package dev.keelson.serving.http.tls;

import dev.keelson.base.CipherOrder;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * TLS of the HTTP server: versions 1.2 and 1.3, HTTP/2 and HTTP/1.1 by ALPN, session tickets. Clients may send a
 * certificate. The handshake only checks that the client has the private key, and {@code HttpCall.clientCertificates}
 * returns the certificate for further checks. So an unknown certificate results in an HTTP response (401) instead of a
 * TLS alert, as in Kubernetes.
 *
 * <p>It uses the JDK's TLS engine directly, because Netty's contexts test themselves and search for other providers,
 * which delays the start by half a second. Thread-safe; the certificate can be replaced while servers are running.
 */
public final class Tls implements TlsEngines {
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  /** ALPN protocols in order of preference. If a client offers none of them, its first bytes decide. */
  private static final List<String> ALPN_PROTOCOLS = List.of("h2", "http/1.1");

  /** The ciphers with forward secrecy and authenticated encryption, which HTTP/2 requires (RFC 9113, 9.2.2). */
  private static final List<String> CIPHERS = List.of(
      "TLS_AES_128_GCM_SHA256",
      "TLS_AES_256_GCM_SHA384",
      "TLS_CHACHA20_POLY1305_SHA256",
      "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
      "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
      "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
      "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
      "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
      "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

  private final AtomicReference<SSLContext> context;

  private Tls(SSLContext context) {
    this.context = new AtomicReference<>(context);
  }

  /**
   * Creates the TLS configuration of a server.
   *
   * @param chain the server's certificates, leaf first
   * @param clientAuthorities the CAs that the certificate request names; only a hint to clients
   * @throws SSLException if the key or the chain is invalid
   */
  public static Tls of(PrivateKey key, List<X509Certificate> chain, List<X509Certificate> clientAuthorities)
      throws SSLException {
    return new Tls(contextOf(key, chain, clientAuthorities));
  }

  /** Uses this certificate for new connections; open connections are not affected. */
  public void replace(PrivateKey key, List<X509Certificate> chain, List<X509Certificate> clientAuthorities)
      throws SSLException {
    context.set(contextOf(key, chain, clientAuthorities));
  }

  @Override
  public SSLEngine engine() {
    var engine = serverEngine(context.get());
    engine.setWantClientAuth(true);
    return engine;
  }

  /** Creates an engine for a server with the common protocols, ciphers and ALPN; it requests no certificate. */
  public static SSLEngine serverEngine(SSLContext context) {
    var engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    var parameters = engine.getSSLParameters();
    parameters.setProtocols(PROTOCOLS);
    parameters.setCipherSuites(ciphers(engine));
    // With C2, all of the ciphers are fast, so the choice is left to the client, which may lack it.
    parameters.setUseCipherSuitesOrder(CipherOrder.LACKS_C2);
    engine.setSSLParameters(parameters);
    engine.setHandshakeApplicationProtocolSelector(
        (_, offered) -> ALPN_PROTOCOLS.stream().filter(offered::contains).findFirst().orElse(""));
    return engine;
  }

  /** Returns the ciphers that java.security has not disabled, fastest first. */
  private static String[] ciphers(SSLEngine engine) {
    var supported = Arrays.asList(engine.getSupportedCipherSuites());
    return CipherOrder.fastestFirst(CIPHERS.stream().filter(supported::contains));
  }

  private static SSLContext contextOf(
      PrivateKey key, List<X509Certificate> chain, List<X509Certificate> clientAuthorities) throws SSLException {
    if (chain.isEmpty()) {
      throw new SSLException("the TLS key has no certificate");
    }
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {new SingleKeyManager(key, chain)},
          new TrustManager[] {new TrustAllClients(clientAuthorities)}, null);
      return context;
    } catch (GeneralSecurityException invalid) {
      throw new SSLException("invalid TLS key or certificate: " + invalid.getMessage(), invalid);
    }
  }
}

package dev.keelson.etcdctl.tls;

import dev.keelson.base.CipherOrder;
import dev.keelson.base.PemText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings from flags, and the handshake that uses them. An unset flag is an empty string.
 *
 * @param trusted the CA certificate file; by default, Java's trust store applies
 * @param certificate the client certificate file, which belongs to {@code key}
 * @param unverified whether to accept any server certificate
 * @param serverName the name that every server certificate must contain; by default, the server's host
 */
public record TlsFiles(String trusted, String certificate, String key, boolean unverified, String serverName) {
  public static final TlsFiles NONE = new TlsFiles("", "", "", false);

  /** The key store exists only in memory. */
  private static final char[] NO_PASSWORD = {};

  public TlsFiles(String trusted, String certificate, String key, boolean unverified) {
    this(trusted, certificate, key, unverified, "");
  }

  /** Whether any TLS file or a server name is set. */
  public boolean isGiven() {
    return Stream.of(trusted, certificate, key, serverName).anyMatch(text -> !text.isEmpty());
  }

  /** Validates the files, and returns the error message of Go's client if they are unusable. */
  public Optional<String> validationError() {
    if (certificate.isEmpty() != key.isEmpty()) {
      return Optional.of("KeyFile and CertFile must both be present[key: " + key + ", cert: " + certificate + "]");
    }
    try {
      if (!certificate.isEmpty()) {
        requirePair(certificates(certificate).getFirst(), privateKey());
      }
      if (!trusted.isEmpty()) {
        certificates(trusted);
      }
      return Optional.empty();
    } catch (GeneralSecurityException | IOException unusable) {
      return Optional.of(String.valueOf(unusable.getMessage()));
    }
  }

  private static void requirePair(Certificate certificate, PrivateKey key) throws GeneralSecurityException {
    var publicKey = certificate.getPublicKey();
    if (!publicKey.getAlgorithm().equals(key.getAlgorithm())) {
      throw new GeneralSecurityException("tls: private key type does not match public key type");
    }
    if (publicKey instanceof RSAPublicKey one && key instanceof RSAPrivateCrtKey other
        && !one.getModulus().equals(other.getModulus())) {
      throw new GeneralSecurityException("tls: private key does not match public key");
    }
  }

  /** Performs the TLS handshake on a connected socket, and offers {@code protocols} through ALPN. */
  public Socket handshake(Socket plain, String host, int port, String... protocols) throws IOException {
    return handshake(Optional.empty(), plain, host, port, protocols);
  }

  /** Uses the result of {@link #preload}, if it is present, instead of reading the files again. */
  public Socket handshake(Optional<SSLContext> preloaded, Socket plain, String host, int port, String... protocols)
      throws IOException {
    try {
      var context = preloaded.isPresent() ? preloaded.get() : context();
      var socket = (SSLSocket) context.getSocketFactory().createSocket(
          plain, serverName.isEmpty() ? host : serverName, port, true);
      var parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(protocols);
      parameters.setCipherSuites(CipherOrder.fastestFirst(Stream.of(parameters.getCipherSuites())));
      if (!unverified) {
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
      }
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return socket;
    } catch (GeneralSecurityException refused) {
      throw new IOException("tls: " + refused.getMessage(), refused);
    }
  }

  /** Loads most of Java's TLS, whose initialization could otherwise use up a short timeout. */
  public Optional<SSLContext> preload() {
    try {
      var context = context();
      var engine = context.createSSLEngine();
      engine.setUseClientMode(true);
      var _ = engine.wrap(ByteBuffer.allocate(0), ByteBuffer.allocate(engine.getSession().getPacketBufferSize()));
      return Optional.of(context);
    } catch (GeneralSecurityException | IOException _) {
      return Optional.empty(); // The connection fails likewise, and reports it.
    }
  }

  private SSLContext context() throws GeneralSecurityException, IOException {
    CurvePreloader.begin();
    var context = SSLContext.getInstance("TLS");
    context.init(keys(), trust(), null);
    return context;
  }

  private KeyManager @Nullable [] keys() throws GeneralSecurityException, IOException {
    if (certificate.isEmpty()) {
      return null;
    }
    var store = emptyStore();
    store.setKeyEntry("client", privateKey(), NO_PASSWORD,
        certificates(certificate).toArray(Certificate[]::new));
    var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  private TrustManager @Nullable [] trust() throws GeneralSecurityException, IOException {
    if (unverified) {
      return new TrustManager[] {new TrustAllCertificates()};
    }
    if (trusted.isEmpty()) {
      return null;
    }
    var store = emptyStore();
    for (var certificate : certificates(trusted)) {
      store.setCertificateEntry("trusted-" + store.size(), certificate);
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    var store = KeyStore.getInstance("JKS"); // never written; PKCS12 would hash its password 10,000 times
    store.load(null, NO_PASSWORD);
    return store;
  }

  private static List<? extends Certificate> certificates(String file) throws IOException {
    var pem = PemText.read(Path.of(file));
    if (!pem.blocks().contains("-----BEGIN CERTIFICATE-----")) {
      throw missing(pem, "x509: malformed tbs certificate");
    }
    var in = new ByteArrayInputStream(pem.blocksWithoutKeys().getBytes(StandardCharsets.US_ASCII));
    try {
      return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
    } catch (CertificateException invalid) {
      throw new IOException(file + ": x509: malformed certificate: " + invalid.getMessage(), invalid);
    }
  }

  private PrivateKey privateKey() throws IOException {
    var pem = PemText.read(Path.of(key));
    try {
      return PemKey.read(pem.blocks());
    } catch (GeneralSecurityException invalid) {
      throw missing(pem, String.valueOf(invalid.getMessage()));
    }
  }

  /** For a valid PEM file of the wrong type, the message is exactly that of Go's client. */
  private static IOException missing(PemText pem, String message) {
    return pem.blocks().isEmpty() ? pem.missing(message) : new IOException(message);
  }
}

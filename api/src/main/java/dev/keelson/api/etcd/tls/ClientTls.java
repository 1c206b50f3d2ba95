package dev.keelson.api.etcd.tls;

import dev.keelson.api.etcd.config.RemoteSettings;
import dev.keelson.serving.http.tls.KeyStores;
import dev.keelson.serving.http.tls.TrustAllCertificates;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** TLS for connections to the client URLs of a cluster. Immutable. */
public final class ClientTls {
  private final KeyManager[] keys;
  private final TrustManager trust;
  private final Optional<X509Certificate> certificate;

  /** Reads the files; an exception names the one that cannot be used. */
  public ClientTls(RemoteSettings.Security security) throws IOException {
    try {
      trust = security.skipVerify() ? new TrustAllCertificates() : PemFiles.trusting(security.caFile());
      if (security.certFile().isEmpty()) {
        keys = new KeyManager[0];
        certificate = Optional.empty();
      } else {
        var key = PemFiles.key(security.keyFile());
        var chain = PemFiles.certificates(security.certFile());
        PemFiles.requirePair(chain.getFirst(), key);
        keys = KeyStores.presenting(key, chain);
        certificate = Optional.of(chain.getFirst());
      }
    } catch (GeneralSecurityException unusable) {
      throw new IOException(String.join(" ", security.certFile(), security.keyFile(), security.caFile()).strip()
          + " cannot be used for TLS: " + unusable.getMessage(), unusable);
    }
  }

  /** Returns the common name of the client certificate; empty if there is none. */
  public String commonName() throws IOException {
    try {
      return certificate.isEmpty() ? "" : PeerVerifier.commonName(certificate.get());
    } catch (CertificateException malformed) {
      throw new IOException(malformed.getMessage(), malformed);
    }
  }

  public ChannelCredentials credentials() {
    var credentials = TlsChannelCredentials.newBuilder().trustManager(trust);
    return (keys.length == 0 ? credentials : credentials.keyManager(keys)).build();
  }

  public SSLContext context() throws IOException {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(keys, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException missing) {
      throw new IOException("TLS is not available: " + missing.getMessage(), missing);
    }
  }
}

package dev.keelson.serving.http.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/** Trusts certificates that the given CAs have signed. Errors have Go's messages, because users search for them. */
public final class KnownAuthorities extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager verifier;

  private KnownAuthorities(X509ExtendedTrustManager verifier) {
    this.verifier = verifier;
  }

  public static KnownAuthorities of(List<X509Certificate> authorities) throws IOException, GeneralSecurityException {
    return new KnownAuthorities(KeyStores.trusting(authorities));
  }

  /** Trusts these authorities, or those of the system if there are none. */
  public static KnownAuthorities orSystem(List<X509Certificate> authorities)
      throws IOException, GeneralSecurityException {
    return authorities.isEmpty() ? new KnownAuthorities(KeyStores.trustingDefaults()) : of(authorities);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return verifier.getAcceptedIssuers();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    verifier.checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
    verifier.checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
    verifier.checkClientTrusted(chain, type, engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    verifier.checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
    try {
      verifier.checkServerTrusted(chain, type, socket);
    } catch (CertificateException refused) {
      throw socket instanceof SSLSocket secured
          ? withGoMessage(refused, chain[0], secured.getHandshakeSession(), secured.getSSLParameters()) : refused;
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
    try {
      verifier.checkServerTrusted(chain, type, engine);
    } catch (CertificateException refused) {
      throw withGoMessage(refused, chain[0], engine.getHandshakeSession(), engine.getSSLParameters());
    }
  }

  private static CertificateException withGoMessage(
      CertificateException refused, X509Certificate certificate, SSLSession session, SSLParameters parameters) {
    boolean verifiesHostname = parameters.getEndpointIdentificationAlgorithm() != null;
    return new CertificateException(
        TlsFailure.ofCertificate(refused, certificate, verifiesHostname ? session.getPeerHost() : ""), refused);
  }
}

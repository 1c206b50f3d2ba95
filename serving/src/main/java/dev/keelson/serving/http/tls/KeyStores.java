package dev.keelson.serving.http.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates key managers and trust managers from keys and certificates in memory. */
public final class KeyStores {
  private static final char[] NO_PASSWORD = {};

  private KeyStores() {}

  /** Returns key managers that present this chain to peers. */
  public static KeyManager[] presenting(PrivateKey key, List<X509Certificate> chain)
      throws GeneralSecurityException, IOException {
    var store = empty();
    store.setKeyEntry("own", key, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
    var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  /** Returns a trust manager for these CAs only. */
  public static X509ExtendedTrustManager trusting(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    var store = empty();
    for (var authority : authorities) {
      store.setCertificateEntry("authority-" + store.size(), authority);
    }
    return trustManager(store);
  }

  /** Returns a trust manager for Java's default CAs. */
  public static X509ExtendedTrustManager trustingDefaults() throws GeneralSecurityException {
    return trustManager(null);
  }

  private static X509ExtendedTrustManager trustManager(@Nullable KeyStore authorities) throws GeneralSecurityException {
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(authorities);
    return Stream.of(factory.getTrustManagers()).filter(X509ExtendedTrustManager.class::isInstance)
        .map(X509ExtendedTrustManager.class::cast).findFirst().orElseThrow();
  }

  private static KeyStore empty() throws GeneralSecurityException, IOException {
    var store = KeyStore.getInstance("JKS"); // never written; PKCS12 would hash its password 10,000 times
    store.load(null, NO_PASSWORD);
    return store;
  }
}

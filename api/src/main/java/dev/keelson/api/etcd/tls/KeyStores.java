package dev.keelson.api.etcd.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.TrustManagerFactory;

/** Keys and certificates in the form that Java's TLS takes them. They live in memory only. */
public final class KeyStores {
  static final char[] NO_PASSWORD = {};

  private KeyStores() {}

  static KeyStore empty() throws GeneralSecurityException, IOException {
    var store = KeyStore.getInstance("JKS"); // never written; PKCS12 would hash its password 10,000 times
    store.load(null, NO_PASSWORD);
    return store;
  }

  /** Trusts the authorities of a file; without one, those that Java knows. */
  public static TrustManagerFactory trusting(String authorities) throws GeneralSecurityException, IOException {
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    if (authorities.isEmpty()) {
      factory.init((KeyStore) null);
    } else {
      var store = empty();
      for (var authority : PemFiles.certificates(authorities)) {
        store.setCertificateEntry("authority-" + store.size(), authority);
      }
      factory.init(store);
    }
    return factory;
  }
}

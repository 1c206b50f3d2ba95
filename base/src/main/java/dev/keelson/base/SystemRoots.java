package dev.keelson.base;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.KeyStoreSpi;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A trust store of the machine's CA certificates, read from the PEM bundle where Go programs look for it. The Java
 * runtime of the packages has no certificates of its own and uses this by default, so it follows the updates of the
 * operating system and trusts the CAs that an administrator adds.
 */
public final class SystemRoots extends Provider {
  /** The key store type, as dist/scripts/runtime.sh names it. */
  static final String TYPE = "SystemRoots";

  /** The bundles of the Debian family, the Fedora family, SUSE, and other distributions. */
  private static final List<String> BUNDLES = List.of("/etc/ssl/certs/ca-certificates.crt",
      "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem");

  private static final String BEGIN = "-----BEGIN CERTIFICATE-----";

  public SystemRoots() {
    this(Stream.concat(Stream.ofNullable(System.getenv("SSL_CERT_FILE")), BUNDLES.stream()).map(Path::of).toList());
  }

  /** Uses the first bundle that exists. */
  SystemRoots(List<Path> bundles) {
    super(TYPE, "1", "The CA certificates of the operating system");
    putService(new Service(this, "KeyStore", TYPE, Store.class.getName(), null, null) {
      @Override
      public Object newInstance(@Nullable Object unused) {
        return new Store(bundles);
      }
    });
  }

  private static final class Store extends KeyStoreSpi {
    private final List<Path> bundles;
    private final Map<String, Certificate> roots = new LinkedHashMap<>();

    Store(List<Path> bundles) {
      this.bundles = bundles;
    }

    /** There is a stream if the user has set {@code javax.net.ssl.trustStore}; that file replaces the bundle. */
    @Override
    public void engineLoad(@Nullable InputStream given, char @Nullable [] password)
        throws IOException, CertificateException, NoSuchAlgorithmException {
      roots.clear();
      if (given != null) {
        loadKeyStore(given, password);
        return;
      }
      var bundle = bundles.stream().filter(Files::isRegularFile).findFirst();
      if (bundle.isPresent()) {
        loadBundle(Files.readString(bundle.get(), StandardCharsets.ISO_8859_1));
      }
    }

    private void loadBundle(String text) throws CertificateException {
      var factory = CertificateFactory.getInstance("X.509");
      for (var block : text.split("(?=" + BEGIN + ")", -1)) {
        try {
          var bytes = new ByteArrayInputStream(block.getBytes(StandardCharsets.ISO_8859_1));
          roots.put(String.valueOf(roots.size()), factory.generateCertificate(bytes));
        } catch (CertificateException _) {
          // A comment, or a certificate that Java cannot parse. As in Go, the others still count.
        }
      }
    }

    private void loadKeyStore(InputStream file, char @Nullable [] password)
        throws IOException, CertificateException, NoSuchAlgorithmException {
      try {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(file, password);
        for (var alias : Collections.list(store.aliases())) {
          roots.computeIfAbsent(alias, _ -> certificate(store, alias));
        }
      } catch (KeyStoreException unsupported) {
        throw new IOException(unsupported);
      }
    }

    private static @Nullable Certificate certificate(KeyStore store, String alias) {
      try {
        return store.getCertificate(alias);
      } catch (KeyStoreException notLoaded) {
        throw new IllegalStateException(notLoaded);
      }
    }

    @Override
    public Enumeration<String> engineAliases() {
      return Collections.enumeration(roots.keySet());
    }

    @Override
    public @Nullable Certificate engineGetCertificate(String alias) {
      return roots.get(alias);
    }

    @Override
    public @Nullable String engineGetCertificateAlias(Certificate certificate) {
      return roots.entrySet().stream().filter(root -> root.getValue().equals(certificate)).map(Map.Entry::getKey)
          .findFirst().orElse(null);
    }

    @Override
    public boolean engineContainsAlias(String alias) {
      return roots.containsKey(alias);
    }

    @Override
    public boolean engineIsCertificateEntry(String alias) {
      return roots.containsKey(alias);
    }

    @Override
    public int engineSize() {
      return roots.size();
    }

    @Override
    public boolean engineIsKeyEntry(String alias) {
      return false;
    }

    @Override
    public @Nullable Key engineGetKey(String alias, char[] password) {
      return null;
    }

    @Override
    public Certificate @Nullable [] engineGetCertificateChain(String alias) {
      return null;
    }

    @Override
    public @Nullable Date engineGetCreationDate(String alias) {
      return null;
    }

    @Override
    public void engineSetKeyEntry(String alias, Key key, char[] password, Certificate[] chain) {
      throw readOnly();
    }

    @Override
    public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain) {
      throw readOnly();
    }

    @Override
    public void engineSetCertificateEntry(String alias, Certificate certificate) {
      throw readOnly();
    }

    @Override
    public void engineDeleteEntry(String alias) {
      throw readOnly();
    }

    @Override
    public void engineStore(OutputStream stream, char[] password) {
      throw readOnly();
    }

    private static UnsupportedOperationException readOnly() {
      return new UnsupportedOperationException("the CA certificates of the operating system are read-only");
    }
  }
}

package dev.keelson.acceptance.kube;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** An authority of a test's own, made with openssl. Its files lie in one directory. */
record TestAuthority(KeyPair identity) {
  private static final String NEW_KEY = "openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";

  /** Two PEM files. */
  record KeyPair(Path certificate, Path key) {
    KeyManager[] managers() throws IOException, GeneralSecurityException {
      var store = certificate.resolveSibling(certificate.getFileName() + ".p12");
      run(certificate.resolveSibling(""), "openssl pkcs12 -export -in %s -inkey %s -out %s -passout pass:p"
          .formatted(certificate, key, store));
      var keys = KeyStore.getInstance("PKCS12");
      try (var in = Files.newInputStream(store)) {
        keys.load(in, "p".toCharArray());
      }
      var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(keys, "p".toCharArray());
      return factory.getKeyManagers();
    }
  }

  static TestAuthority create(Path directory, String name) {
    run(directory, NEW_KEY + " -x509 -days 30 -subj /CN=%s -keyout %s.key -out %s.crt".formatted(name, name, name));
    return new TestAuthority(pair(directory, name));
  }

  /**
   * Makes a key and signs a certificate for it.
   *
   * @param extensions in openssl's words, such as {@code subjectAltName=IP:127.0.0.1}
   */
  KeyPair sign(String name, String subject, String extensions) throws IOException {
    var directory = identity.certificate().resolveSibling("");
    Files.writeString(directory.resolve(name + ".ext"), extensions);
    run(directory, NEW_KEY + " -subj %s -keyout %s.key -out %s.csr".formatted(subject, name, name)
        + " && openssl x509 -req -days 30 -in %s.csr -CA %s -CAkey %s -CAcreateserial -extfile %s.ext -out %s.crt"
            .formatted(name, identity.certificate(), identity.key(), name, name));
    return pair(directory, name);
  }

  private static KeyPair pair(Path directory, String name) {
    return new KeyPair(directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
  }

  TrustManager[] trust() throws IOException, GeneralSecurityException {
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (var in = Files.newInputStream(identity.certificate())) {
      store.setCertificateEntry("ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  private static void run(Path directory, String command) {
    var done = Command.run(List.of("bash", "-c", command), Map.of(), directory, "");
    if (done.exit() != 0) {
      throw new AssertionError(command + ":\n" + done.output());
    }
  }
}

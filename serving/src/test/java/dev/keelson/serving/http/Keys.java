package dev.keelson.serving.http;

import dev.keelson.serving.http.tls.Tls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A key and its own signature under it, made by the JDK's keytool. */
public record Keys(String name, KeyStore store) {
  private static final char[] PASSWORD = "password".toCharArray();
  private static final String ALIAS = "key";

  public static Keys make(Path directory, String name) throws Exception {
    return make(directory, name, "EC", "-groupname", "secp256r1");
  }

  public static Keys make(Path directory, String name, String algorithm, String... size) throws Exception {
    var file = directory.resolve(name + ".jks");
    var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    var command = new ArrayList<>(List.of(keytool, "-genkeypair", "-alias", ALIAS, "-keyalg", algorithm,
        "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC",
        "-dname", "CN=" + name, "-ext", "san=dns:localhost,ip:127.0.0.1", "-validity", "3650", "-storetype", "JKS",
        "-keystore", file.toString(), "-storepass", new String(PASSWORD), "-keypass", new String(PASSWORD)));
    command.addAll(List.of(size));
    var made = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(made.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (made.waitFor() != 0) {
      throw new IOException(output);
    }
    var store = KeyStore.getInstance("JKS"); // PKCS12 would hash the password 10,000 times at each use
    try (var in = Files.newInputStream(file)) {
      store.load(in, PASSWORD);
    }
    return new Keys(name, store);
  }

  public Tls tls() throws Exception {
    return Tls.of(key(), List.of(certificate()), List.of());
  }

  public PrivateKey key() throws GeneralSecurityException {
    return (PrivateKey) store.getKey(ALIAS, PASSWORD);
  }

  public X509Certificate certificate() throws GeneralSecurityException {
    return (X509Certificate) store.getCertificate(ALIAS);
  }

  public Path writeKey(Path directory) throws GeneralSecurityException, IOException {
    return Files.writeString(directory.resolve(name + ".key"), pem("PRIVATE KEY", key().getEncoded()));
  }

  public Path writeCertificate(Path directory) throws GeneralSecurityException, IOException {
    return Files.writeString(directory.resolve(name + ".crt"), pem("CERTIFICATE", certificate().getEncoded()));
  }

  /** All in one file: to trust who signed himself. */
  public static Path writeCertificates(Path directory, List<Keys> of) throws GeneralSecurityException, IOException {
    var all = new StringBuilder();
    for (var keys : of) {
      all.append(pem("CERTIFICATE", keys.certificate().getEncoded()));
    }
    return Files.writeString(directory.resolve("all.crt"), all);
  }

  private static String pem(String kind, byte[] content) {
    return "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + kind
        + "-----\n";
  }

  /** A client that has these keys and trusts that server. */
  public SSLContext calling(Keys server) throws GeneralSecurityException, IOException {
    var own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(store, PASSWORD);
    var context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), trusting(server).getTrustManagers(), null);
    return context;
  }

  /** A client without keys. */
  public static SSLContext anonymous(Keys server) throws GeneralSecurityException, IOException {
    var context = SSLContext.getInstance("TLS");
    context.init(null, trusting(server).getTrustManagers(), null);
    return context;
  }

  private static TrustManagerFactory trusting(Keys server) throws GeneralSecurityException, IOException {
    var trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("server", server.certificate());
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    return trust;
  }
}

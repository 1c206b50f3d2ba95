package dev.keelson.api.etcd.tls;

import dev.keelson.api.etcd.config.TlsSettings;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A self-signed certificate ({@code --auto-tls}), stored in the data directory where etcd stores it. */
final class SelfSigned {
  private static final int KEY_BITS = 256;
  private static final int SERIAL_BITS = 128;
  private static final Duration YEAR = Duration.ofDays(365);

  private SelfSigned() {}

  /** Returns the certificate and key of an earlier start, or generates them. */
  static TlsSettings.CertAndKey loadOrGenerate(Path directory, Collection<String> hosts, int years, Instant now)
      throws IOException {
    Path certificate = directory.resolve("cert.pem");
    Path key = directory.resolve("key.pem");
    if (!Files.exists(certificate) || !Files.exists(key)) {
      Files.createDirectories(directory);
      generate(certificate, key, hosts, now, now.plus(YEAR.multipliedBy(years)));
    }
    return new TlsSettings.CertAndKey(certificate.toString(), key.toString());
  }

  private static void generate(Path certificate, Path key, Collection<String> hosts, Instant from, Instant to)
      throws IOException {
    try {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      var keys = generator.generateKeyPair();
      Files.deleteIfExists(key);
      Files.createFile(key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(key, pem(new PKCS8Generator(withPublicKey(keys), null)));
      Files.writeString(certificate, pem(sign(keys, hosts, from, to)));
    } catch (GeneralSecurityException | OperatorCreationException broken) {
      throw new IOException("cannot generate a self-signed certificate: " + broken.getMessage(), broken);
    }
  }

  /** Adds the public key to the private key's encoding. Java omits it, and GnuTLS needs it. */
  private static PrivateKeyInfo withPublicKey(KeyPair keys) throws IOException {
    var publicKey = SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded());
    var privateKey = ECPrivateKey.getInstance(PrivateKeyInfo.getInstance(keys.getPrivate().getEncoded())
        .parsePrivateKey());
    return new PrivateKeyInfo(publicKey.getAlgorithm(),
        new ECPrivateKey(KEY_BITS, privateKey.getKey(), publicKey.getPublicKeyData(), publicKey.getAlgorithm()
            .getParameters()));
  }

  private static X509CertificateHolder sign(KeyPair keys, Collection<String> hosts, Instant from, Instant to)
      throws IOException, OperatorCreationException {
    var name = new X500Name("O=etcd");
    var builder = new JcaX509v3CertificateBuilder(name, new BigInteger(SERIAL_BITS, new SecureRandom()),
        Date.from(from), Date.from(to), name, keys.getPublic());
    var names = hosts.stream()
        .map(host -> new GeneralName(isIp(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
        .toArray(GeneralName[]::new);
    builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
    builder.addExtension(Extension.keyUsage, true,
        new KeyUsage(KeyUsage.keyEncipherment | KeyUsage.digitalSignature));
    builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(
        new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth}));
    return builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
  }

  private static boolean isIp(String host) {
    return host.indexOf(':') >= 0 || host.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
  }

  private static String pem(Object what) throws IOException {
    var text = new StringWriter();
    try (var writer = new JcaPEMWriter(text)) {
      writer.writeObject(what);
    }
    return text.toString();
  }
}

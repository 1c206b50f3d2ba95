package dev.keelson.api.etcd.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.keelson.base.PemText;
import dev.keelson.base.TextFile;
import dev.keelson.serving.http.tls.KeyStores;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.params.RSAPrivateCrtKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/** Reads keys and certificates. Error messages name the file, and match etcd's where possible. */
public final class PemFiles {
  private static final byte DER_SEQUENCE = 0x30;

  private PemFiles() {}

  /** Trusts the CAs in the file, or Java's default CAs if the name is empty. */
  public static X509ExtendedTrustManager trusting(String file) throws GeneralSecurityException, IOException {
    return file.isEmpty() ? KeyStores.trustingDefaults() : KeyStores.trusting(certificates(file));
  }

  static List<X509Certificate> certificates(String file) throws IOException {
    var bytes = TextFile.bytes(Path.of(file));
    var pem = PemText.decode(file, bytes);
    var in = pemOrDer(pem, bytes, "tls: failed to find any PEM data in certificate input");
    try {
      return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
          .map(X509Certificate.class::cast).toList();
    } catch (GeneralSecurityException unreadable) {
      throw new IOException(file + ": no certificate in PEM: " + unreadable.getMessage(), unreadable);
    }
  }

  /** Reads a private key in PKCS #8, PKCS #1 or SEC 1 format. */
  public static PrivateKey key(String file) throws IOException {
    var pem = PemText.read(Path.of(file));
    try (var parser = new PEMParser(new StringReader(pem.blocks()))) {
      for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
        switch (block) {
          case PEMKeyPair pair -> {
            return new JcaPEMKeyConverter().getPrivateKey(pair.getPrivateKeyInfo());
          }
          case PrivateKeyInfo key -> {
            return new JcaPEMKeyConverter().getPrivateKey(key);
          }
          default -> {} // an elliptic curve key may follow the name of its curve
        }
      }
    } catch (IOException | IllegalArgumentException invalid) {
      throw new IOException(file + ": tls: failed to parse private key: " + invalid.getMessage(), invalid);
    }
    throw pem.missing("tls: failed to find any PEM data in key input");
  }

  /** Throws with Go's message if the key does not match the certificate. */
  static void requirePair(X509Certificate certificate, PrivateKey key) throws GeneralSecurityException, IOException {
    PublicKey certified = certificate.getPublicKey();
    PublicKey own = derivePublicKey(key);
    if (!certified.getAlgorithm().equals(own.getAlgorithm())) {
      throw new GeneralSecurityException("tls: private key type does not match public key type");
    }
    if (!Arrays.equals(certified.getEncoded(), own.getEncoded())) {
      throw new GeneralSecurityException("tls: private key does not match public key");
    }
  }

  public static PublicKey derivePublicKey(PrivateKey key) throws IOException {
    AsymmetricKeyParameter publicParameters =
        switch (PrivateKeyFactory.createKey(PrivateKeyInfo.getInstance(key.getEncoded()))) {
      case RSAPrivateCrtKeyParameters rsa -> new RSAKeyParameters(false, rsa.getModulus(), rsa.getPublicExponent());
      case ECPrivateKeyParameters curve -> new ECPublicKeyParameters(
          new FixedPointCombMultiplier().multiply(curve.getParameters().getG(), curve.getD()), curve.getParameters());
      case Ed25519PrivateKeyParameters edwards -> edwards.generatePublicKey();
      case AsymmetricKeyParameter other -> throw new IOException("keys of type " + other.getClass().getSimpleName()
          + " cannot be used; use an RSA, ECDSA or Ed25519 key");
    };
    return new JcaPEMKeyConverter()
        .getPublicKey(SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(publicParameters));
  }

  /** Reads the public key from a public key file or a certificate. */
  public static PublicKey publicKey(String file) throws IOException {
    var pem = PemText.read(Path.of(file));
    try (var parser = new PEMParser(new StringReader(pem.blocks()))) {
      var block = parser.readObject();
      var info = block instanceof X509CertificateHolder certificate ? certificate.getSubjectPublicKeyInfo() : block;
      if (info instanceof SubjectPublicKeyInfo key) {
        return new JcaPEMKeyConverter().getPublicKey(key);
      }
    } catch (IOException | IllegalArgumentException invalid) {
      throw new IOException(file + ": no public key in PEM: " + invalid.getMessage(), invalid);
    }
    throw pem.missing("no public key in PEM");
  }

  /** Reads a CRL in PEM or DER format. */
  static X509CRL revocations(String file) throws IOException {
    var bytes = TextFile.bytes(Path.of(file));
    var in = pemOrDer(PemText.decode(file, bytes), bytes, "no certificate revocation list found");
    try {
      return (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(in);
    } catch (GeneralSecurityException unreadable) {
      throw new IOException(file + ": no certificate revocation list found: " + unreadable.getMessage(), unreadable);
    }
  }

  private static InputStream pemOrDer(PemText pem, byte[] bytes, String missing) throws IOException {
    if (!pem.blocksWithoutKeys().isEmpty()) {
      return new ByteArrayInputStream(pem.blocksWithoutKeys().getBytes(US_ASCII));
    }
    if (bytes.length == 0 || bytes[0] != DER_SEQUENCE) {
      throw pem.missing(missing);
    }
    return new ByteArrayInputStream(bytes);
  }
}

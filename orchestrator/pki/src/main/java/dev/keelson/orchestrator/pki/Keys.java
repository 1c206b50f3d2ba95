package dev.keelson.orchestrator.pki;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.PemText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;

/** Generates, encodes and decodes keys. */
public final class Keys {
  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "Ed25519");
  private static final byte[] PROBE = "keelson".getBytes(StandardCharsets.US_ASCII);

  /** Parses a key of one algorithm, or fails if it has another one. */
  private interface KeyParser<K extends Key> {
    K read(KeyFactory factory) throws GeneralSecurityException;
  }

  private Keys() {}

  /** ECDSA on P-256: quick to generate, and signing in a handshake costs a tenth of RSA. */
  static KeyPair generateEc() {
    try {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      var keys = generator.generateKeyPair();
      // Java omits the public half from the private key's encoding, and GnuTLS cannot use such a file.
      var whole = Sec1.pkcs8(Sec1.of((ECPrivateKey) keys.getPrivate(), (ECPublicKey) keys.getPublic())).orElseThrow();
      var key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(whole));
      return new KeyPair(keys.getPublic(), key);
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("the Java runtime does not support ECDSA on P-256", missing);
    }
  }

  static KeyPair generateRsa(int bits) {
    try {
      var generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(bits);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("the Java runtime does not support RSA", missing);
    }
  }

  static String pem(PrivateKey key) {
    return Pem.block(Pem.PRIVATE_KEY, key.getEncoded());
  }

  /** Encodes a key for a kubeconfig. Clients take the algorithm from the label, which PKCS #8 lacks. */
  static String clientPem(Identity identity) {
    return switch (identity.key()) {
      case ECPrivateKey key when identity.certificate().getPublicKey() instanceof ECPublicKey ecPublic ->
          Pem.block(Pem.EC_PRIVATE_KEY, Sec1.of(key, ecPublic));
      case RSAPrivateKey key ->
          Pem.block(Pem.RSA_PRIVATE_KEY, PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKey().getOctets());
      default -> pem(identity.key());
    };
  }

  static String pem(PublicKey key) {
    return Pem.block(Pem.PUBLIC_KEY, key.getEncoded());
  }

  /** Reads the first private key of a PEM file, in PKCS #8, PKCS #1 or SEC 1. */
  public static PrivateKey readPrivate(Path file) throws IOException {
    return parsePrivate(PemText.read(file));
  }

  /** Parses the first private key of a PEM text; the error names the source. */
  public static PrivateKey parsePrivate(String text, String source) throws IOException {
    return parsePrivate(PemText.decode(source, text.getBytes(UTF_8)));
  }

  public static PrivateKey parsePrivate(PemText pem) throws IOException {
    var source = pem.name();
    for (var block : Pem.blocks(pem.blocks())) {
      if (block.type().equals(Pem.PRIVATE_KEY)) {
        return privateKey(block.der(), source);
      }
      if (block.type().equals(Pem.EC_PRIVATE_KEY) || block.type().equals(Pem.RSA_PRIVATE_KEY)) {
        return privateKey(LegacyKeyFormats.pkcs8(block, source), source);
      }
    }
    throw pem.missing("data does not contain a valid RSA or ECDSA private key");
  }

  /** Reads all verification keys of a PEM file: public keys, certificates, and the public half of private keys. */
  public static List<PublicKey> readPublic(Path file) throws IOException {
    return parsePublic(PemText.read(file));
  }

  static List<PublicKey> parsePublic(PemText pem) throws IOException {
    var text = pem.blocks();
    var source = pem.name();
    var keys = new ArrayList<PublicKey>();
    for (var block : Pem.blocks(text)) {
      switch (block.type()) {
        case Pem.PUBLIC_KEY -> keys.add(publicKey(block.der(), source));
        case "RSA PUBLIC KEY", Pem.RSA_PRIVATE_KEY, Pem.EC_PRIVATE_KEY, Pem.PRIVATE_KEY ->
            keys.add(publicKey(LegacyKeyFormats.subjectPublicKeyInfo(block, source), source));
        default -> { } // such files may also have EC parameters
      }
    }
    Certificates.parse(text, source).forEach(certificate -> keys.add(certificate.getPublicKey()));
    if (keys.isEmpty()) {
      throw pem.missing("data does not contain any valid RSA or ECDSA public keys");
    }
    return keys;
  }

  private static PrivateKey privateKey(byte[] pkcs8, String source) throws IOException {
    KeySpec spec = new PKCS8EncodedKeySpec(pkcs8);
    return read(source, factory -> factory.generatePrivate(spec));
  }

  private static PublicKey publicKey(byte[] info, String source) throws IOException {
    KeySpec spec = new X509EncodedKeySpec(info);
    return read(source, factory -> factory.generatePublic(spec));
  }

  private static <K extends Key> K read(String source, KeyParser<K> parser) throws IOException {
    for (var algorithm : ALGORITHMS) {
      try {
        return parser.read(KeyFactory.getInstance(algorithm));
      } catch (GeneralSecurityException _) {
        // Try the next algorithm.
      }
    }
    throw new IOException(source + ": not an RSA, ECDSA or Ed25519 key");
  }

  static boolean isPair(PrivateKey priv, PublicKey pub) {
    try {
      var algorithm = switch (priv.getAlgorithm()) {
        case "RSA" -> "SHA256withRSA";
        case "EC" -> "SHA256withECDSA";
        default -> "Ed25519";
      };
      var signature = Signature.getInstance(algorithm);
      signature.initSign(priv);
      signature.update(PROBE);
      var signed = signature.sign();
      signature.initVerify(pub);
      signature.update(PROBE);
      return signature.verify(signed);
    } catch (GeneralSecurityException _) {
      return false;
    }
  }
}

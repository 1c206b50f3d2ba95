package dev.keelson.api.etcd.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import dev.keelson.api.etcd.tls.PemFiles;
import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** The keys that sign and verify tokens. A member that only verifies them has no signer. */
record JwtKeys(Optional<JWSSigner> signer, JWSVerifier verifier) {
  private static final String PRIVATE = "priv-key";
  private static final String PUBLIC = "pub-key";

  /**
   * Reads the key files named in {@code --auth-token}. A private key is enough to both sign and verify.
   *
   * @throws IOException when there is no key, or none that fits the algorithm or the other key
   */
  static JwtKeys read(JWSAlgorithm algorithm, Map<String, String> options) throws IOException {
    String privateFile = options.getOrDefault(PRIVATE, "");
    String publicFile = options.getOrDefault(PUBLIC, "");
    boolean shared = JWSAlgorithm.Family.HMAC_SHA.contains(algorithm);
    if (privateFile.isEmpty() && (shared || publicFile.isEmpty())) {
      throw new IOException("auth: missing key data: --auth-token=jwt needs priv-key=FILE to sign tokens"
          + (shared ? "" : ", or pub-key=FILE to only verify them"));
    }
    try {
      JwtKeys keys = shared ? secret(TextFile.bytes(Path.of(privateFile))) : privateFile.isEmpty()
          ? new JwtKeys(Optional.empty(), verifier(PemFiles.publicKey(publicFile), publicFile))
          : pair(privateFile, publicFile);
      if (!keys.verifier.supportedJWSAlgorithms().contains(algorithm)) {
        throw new IOException("--auth-token: the key does not match sign-method=" + algorithm + "; use one of "
            + keys.verifier.supportedJWSAlgorithms().stream().map(JWSAlgorithm::getName).sorted().toList());
      }
      return keys;
    } catch (JOSEException | IllegalArgumentException invalid) {
      throw new IOException("the keys of --auth-token cannot be used: " + invalid.getMessage(), invalid);
    }
  }

  /** Every byte of the file counts, as in etcd: also a byte order mark or a line break. */
  private static JwtKeys secret(byte[] secret) throws JOSEException {
    return new JwtKeys(Optional.of(new MACSigner(secret)), new MACVerifier(secret));
  }

  private static JwtKeys pair(String privateFile, String publicFile) throws IOException, JOSEException {
    var key = PemFiles.key(privateFile);
    var publicKey = PemFiles.derivePublicKey(key);
    if (!publicFile.isEmpty() && !Arrays.equals(publicKey.getEncoded(), PemFiles.publicKey(publicFile).getEncoded())) {
      throw new IOException("auth: public and private keys don't match: " + publicFile + ", " + privateFile);
    }
    JWSSigner signer = key instanceof ECPrivateKey ec ? new ECDSASigner(ec) : new RSASSASigner(key);
    return new JwtKeys(Optional.of(signer), verifier(publicKey, privateFile));
  }

  private static JWSVerifier verifier(PublicKey key, String file) throws IOException, JOSEException {
    return switch (key) {
      case RSAPublicKey rsa -> new RSASSAVerifier(rsa);
      case ECPublicKey ec -> new ECDSAVerifier(ec);
      default -> throw new IOException(file + ": neither an RSA nor an ECDSA key");
    };
  }
}

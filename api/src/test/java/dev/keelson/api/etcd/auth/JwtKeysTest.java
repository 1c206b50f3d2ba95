package dev.keelson.api.etcd.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JWSAlgorithm;
import dev.keelson.serving.http.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which keys {@code --auth-token=jwt} takes; tokens themselves are in FlagsIT. */
class JwtKeysTest {
  @TempDir private Path directory = Path.of(".");

  private static String refused(String algorithm, Map<String, String> options) {
    return String.valueOf(assertThrows(IOException.class,
        () -> JwtKeys.read(JWSAlgorithm.parse(algorithm), options)).getMessage());
  }

  @Test
  void who_has_only_the_public_key_signs_nothing() throws Exception {
    var keys = Keys.make(directory, "one");
    var algorithm = JWSAlgorithm.parse(keys.key().getAlgorithm().equals("EC") ? "ES256" : "RS256");
    var open = Map.of("pub-key", keys.writeCertificate(directory).toString());
    assertTrue(JwtKeys.read(algorithm, open).signer().isEmpty());
    assertTrue(JwtKeys.read(algorithm, Map.of("priv-key", keys.writeKey(directory).toString())).signer().isPresent());
  }

  @Test
  void keys_that_do_not_fit_are_refused() throws Exception {
    var one = Keys.make(directory, "one");
    var other = Keys.make(directory, "other").writeCertificate(directory).toString();
    var own = one.writeKey(directory).toString();
    assertTrue(refused(one.key().getAlgorithm().equals("EC") ? "ES256" : "RS256",
        Map.of("priv-key", own, "pub-key", other)).startsWith("auth: public and private keys don't match: "));
    assertTrue(refused("none", Map.of("priv-key", own))
        .startsWith("--auth-token: the key does not match sign-method=none"));
    assertTrue(refused("RS256", Map.of()).startsWith("auth: missing key data: "));
    assertTrue(refused("HS256", Map.of("pub-key", other)).startsWith("auth: missing key data: "));
    assertEquals("open /nonexistent: no such file or directory", refused("HS256", Map.of("priv-key", "/nonexistent")));
    assertEquals("open /nonexistent: no such file or directory", refused("RS256", Map.of("priv-key", "/nonexistent")));
    var small = Keys.make(directory, "small", "RSA", "-keysize", "1024").writeKey(directory).toString();
    assertEquals("the keys of --auth-token cannot be used: The RSA key size must be at least 2048 bits",
        refused("RS256", Map.of("priv-key", small)));
  }

  @Test
  void a_shared_secret_does_both() throws Exception {
    var secret = Files.writeString(directory.resolve("secret"), "0123456789".repeat(4));
    assertTrue(JwtKeys.read(JWSAlgorithm.HS256, Map.of("priv-key", secret.toString())).signer().isPresent());
  }
}

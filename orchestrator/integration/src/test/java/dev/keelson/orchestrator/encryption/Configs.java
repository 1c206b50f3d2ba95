package dev.keelson.orchestrator.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;

/** Configurations for tests. */
final class Configs {
  static final String IDENTITY = "{identity: {}}";

  private Configs() {}

  /** The key's 32 bytes follow from {@code seed}. */
  static String key(String algorithm, String name, char seed) {
    return "{%s: {keys: [{name: %s, secret: %s}]}}".formatted(algorithm, name, secret(seed));
  }

  static String secret(char seed) {
    return Base64.getEncoder().encodeToString(String.valueOf(seed).repeat(32).getBytes(UTF_8));
  }

  static String kms(Path socket) {
    return "{kms: {apiVersion: v2, name: vault, endpoint: 'unix://" + socket + "', timeout: 60s}}";
  }

  static String rule(String resources, String... providers) {
    return "- resources: [" + resources + "]\n  providers: [" + String.join(", ", providers) + "]\n";
  }

  static String text(String... rules) {
    return "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n"
        + String.join("", rules);
  }

  static EncryptionConfig of(String... rules) throws IOException {
    return EncryptionConfig.parse(new TextFile("keys.yaml", text(rules)));
  }
}

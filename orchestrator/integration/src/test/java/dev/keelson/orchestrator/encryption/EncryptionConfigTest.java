package dev.keelson.orchestrator.encryption;

import static dev.keelson.orchestrator.encryption.Configs.IDENTITY;
import static dev.keelson.orchestrator.encryption.Configs.key;
import static dev.keelson.orchestrator.encryption.Configs.rule;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class EncryptionConfigTest {
  private static final String KEY = key("aescbc", "k", 'a');
  private static final String SECRET = Configs.secret('a');

  @Test
  void the_most_specific_rule_applies() throws IOException {
    var config = Configs.of(rule("events, deployments.apps", IDENTITY), rule("'*.apps'", key("aesgcm", "apps", 'a')),
        rule("'*.'", key("aescbc", "core", 'b')), rule("'*.*'", key("secretbox", "rest", 'c')));
    assertEquals("[Identity[], Identity[], aesgcm key \"apps\", aescbc key \"core\", secretbox key \"rest\"]",
        Stream.of("events", "deployments.apps", "replicasets.apps", "secrets", "pandas.zoo.example.com")
            .map(resource -> config.of(resource).getFirst()).toList().toString());
  }

  @Test
  void the_old_kind_and_a_file_from_windows_are_read(@TempDir Path directory) throws IOException {
    var text = "kind: EncryptionConfig\napiVersion: v1\nresources:\n" + rule("secrets", KEY);
    var file = Files.writeString(directory.resolve("keys.yaml"), text.replace("\n", "\r\n"), StandardCharsets.UTF_16);
    assertEquals(Configs.of(rule("secrets", KEY)).providers(), EncryptionConfig.read(file).providers());
  }

  private static Stream<List<String>> mistakes() {
    var kms = Configs.kms(Path.of("/kms.sock"));
    return Stream.of(
        List.of(rule("Secrets", KEY), "line 4: resources[0].resources[0]: Forbidden: \"Secrets\" has capital letters"),
        List.of(rule("'*'", KEY), "use \"*.\""),
        List.of(rule("'secrets.*'", KEY), "in all groups"),
        List.of(rule("events.events.k8s.io", KEY), "use \"events\""),
        List.of(rule("secrets, '*.'", KEY), "overlaps"),
        List.of(rule("'*.*'", KEY) + rule("secrets", IDENTITY), "masked by the earlier rule"),
        List.of(rule("secrets\u00a0", KEY), "no-break space"),
        List.of(rule("secrets"), "providers: Required"),
        List.of(rule("secrets", "{identity: {}, " + KEY.substring(1)), "exactly one"),
        List.of(rule("secrets", KEY.replace("aescbc", "aescbd")), "did you mean aescbc"),
        List.of(rule("secrets", KEY.replace("secret: ", "secret:")), "unknown field"),
        List.of(rule("secrets", KEY.replace(SECRET, SECRET + "!")), "is not base64"),
        List.of(rule("secrets", KEY.replace(SECRET, "YWFh" + SECRET)), "has 35 bytes, but aescbc needs 16 or 24 or 32"),
        List.of(rule("secrets", kms.replace("apiVersion: v2, ", "")), "only KMS v2"),
        List.of(rule("secrets", kms.replace("unix:", "tcp:")), "socket file"),
        List.of(rule("secrets", kms.replace("60s", "0s")), "positive duration"),
        List.of(rule("secrets", kms.replace("timeout", "cachesize")), "does not apply"),
        List.of(rule("secrets", kms, kms), "must be unique"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void a_mistake_is_named_without_quoting_the_key(List<String> mistake) {
    var message = String.valueOf(assertThrows(IOException.class, () -> Configs.of(mistake.getFirst())).getMessage());
    assertTrue(message.startsWith("keys.yaml") && message.contains(mistake.getLast()), message);
    assertFalse(message.contains(SECRET.substring(0, 8)), message);
  }
}

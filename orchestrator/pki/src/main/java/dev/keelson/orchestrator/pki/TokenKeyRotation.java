package dev.keelson.orchestrator.pki;

import dev.keelson.base.PemText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces the key that signs service account tokens. {@code sa.pub} has the public half of {@code sa.key} first, and
 * then the other keys whose tokens are accepted.
 */
public record TokenKeyRotation(Supplier<KeyPair> generator) implements KeyRotation {
  private static final String NEXT = "sa-next.key";
  private static final String PREVIOUS = "sa-previous.pub";

  public TokenKeyRotation() {
    this(() -> Keys.generateRsa(PkiLimits.TOKEN_KEY_BITS));
  }

  @Override
  public Stage stage(Map<String, String> files) throws IOException {
    var accepted = keys(files, "sa.pub");
    return keys(files, NEXT).stream().anyMatch(accepted::contains) ? Stage.TRUSTING
        : keys(files, PREVIOUS).stream().anyMatch(accepted::contains) ? Stage.SIGNING : Stage.NONE;
  }

  @Override
  public Map<String, String> trust(Map<String, String> files) throws IOException {
    var next = generator.get();
    return Map.of(NEXT, Keys.pem(next.getPrivate()), PREVIOUS, "",
        "sa.pub", pem(Stream.concat(keys(files, "sa.pub").stream(), Stream.of(next.getPublic()))));
  }

  @Override
  public Map<String, String> sign(Map<String, String> files) throws IOException {
    var next = keys(files, NEXT);
    var accepted = keys(files, "sa.pub");
    return Map.of("sa.key", files.getOrDefault(NEXT, ""), NEXT, "",
        "sa.pub", pem(Stream.concat(next.stream(), accepted.stream())),
        PREVIOUS, pem(accepted.stream().filter(key -> !next.contains(key))));
  }

  @Override
  public Map<String, String> retire(Map<String, String> files) throws IOException {
    return Map.of("sa.pub", pem(keys(files, "sa.key").stream()), PREVIOUS, "");
  }

  private static List<PublicKey> keys(Map<String, String> files, String name) throws IOException {
    var text = files.get(name);
    return text == null ? List.of() : Keys.parsePublic(PemText.decode(name, text.getBytes(StandardCharsets.UTF_8)));
  }

  private static String pem(Stream<PublicKey> keys) {
    return keys.distinct().map(Keys::pem).collect(Collectors.joining());
  }
}

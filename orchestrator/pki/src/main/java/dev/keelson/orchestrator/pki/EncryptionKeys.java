package dev.keelson.orchestrator.pki;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of {@link SharedKeyFiles#ENCRYPTION}: an EncryptionConfiguration for Secrets, which Keelson manages.
 * Plain text is always readable, so that a cluster can begin to encrypt while it runs.
 *
 * @param providers in the order of the file; the first one writes
 */
public record EncryptionKeys(List<Provider> providers) {
  /** A cluster without the file. */
  public static final EncryptionKeys NONE = new EncryptionKeys(List.of(Provider.IDENTITY));

  private static final String HEADER = """
      # The keys that encrypt this cluster's Secrets. Without this file, they cannot be read.
      # Do not edit it: "keelson secrets rotate" changes it on all servers.
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
        - resources: [secrets]
          providers:
      """;
  private static final Pattern KEY = Pattern.compile("name: key-([1-9]\\d{0,8}), secret: \"([\\w+/=]+)\"");

  /**
   * A secretbox key: authenticated, and with nonces that are long enough for any number of writes.
   *
   * @param number counts the cluster's keys from 1
   */
  public record Provider(int number, String secret) {
    static final Provider IDENTITY = new Provider(0, "");

    public String name() {
      return "key-" + number;
    }

    private String line() {
      return "      - " + (equals(IDENTITY) ? "identity: {}"
          : "secretbox: {keys: [{name: " + name() + ", secret: \"" + secret + "\"}]}") + "\n";
    }

    @Override
    public String toString() {
      return name();
    }
  }

  public EncryptionKeys {
    providers = List.copyOf(providers);
  }

  /** Returns the first key of a new cluster. */
  public static EncryptionKeys first(SecureRandom random) {
    return NONE.withNewKey(random).writingWithNewest();
  }

  /** Returns empty if someone else has written or edited the text. */
  public static Optional<EncryptionKeys> parse(String text) {
    if (text.isEmpty()) {
      return Optional.of(NONE);
    }
    var providers = content(text).stream().skip(content(HEADER).size()).map(KEY::matcher)
        .map(key -> key.find() ? new Provider(Integer.parseInt(key.group(1)), key.group(2)) : Provider.IDENTITY);
    return Optional.of(new EncryptionKeys(providers.toList()))
        .filter(keys -> keys.providers.contains(Provider.IDENTITY) && content(keys.text()).equals(content(text)));
  }

  private static List<String> content(String text) {
    return text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
  }

  public String text() {
    return HEADER + providers.stream().map(Provider::line).collect(Collectors.joining());
  }

  public Provider newest() {
    return providers.stream().max(Comparator.comparingInt(Provider::number)).orElseThrow();
  }

  /** The first step of a rotation: servers can read with the new key, but do not write with it yet. */
  public EncryptionKeys withNewKey(SecureRandom random) {
    var secret = new byte[NaclSecretBox.KEY_BYTES];
    random.nextBytes(secret);
    var key = new Provider(newest().number() + 1, Base64.getEncoder().encodeToString(secret));
    return new EncryptionKeys(Stream.concat(providers.stream(), Stream.of(key)).toList());
  }

  /** The second step of a rotation: servers write with the new key. */
  public EncryptionKeys writingWithNewest() {
    return new EncryptionKeys(Stream.concat(Stream.of(newest()), providers.stream()).distinct().toList());
  }

  /** The last step of a rotation: drops the old keys. */
  public EncryptionKeys withoutOldKeys() {
    return new EncryptionKeys(Stream.of(newest(), Provider.IDENTITY).distinct().toList());
  }

  public boolean isRotating() {
    return !equals(withoutOldKeys());
  }
}

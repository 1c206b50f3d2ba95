package dev.keelson.orchestrator.encryption;

import dev.keelson.orchestrator.encryption.EncryptionConfig.Spec;
import dev.keelson.orchestrator.storage.Stored;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Looks for the keys of stored values in configurations that are not in use, such as those of a backup. It calls no KMS
 * plugin: naming the provider is enough. Not thread-safe: the thread that creates an instance uses it for one search.
 */
public final class KeySearch {
  private final List<Spec> specs;
  private final SecureRandom random = new SecureRandom();
  /** The keys that have decrypted a value. One damaged value must not make a key count as missing. */
  private final Set<Prefix> found = new HashSet<>(Set.of(Prefix.PLAIN));
  private final Set<Prefix> seen = new LinkedHashSet<>();

  public KeySearch(List<EncryptionConfig> configs) {
    this.specs = configs.stream().flatMap(config -> config.providers().values().stream()).flatMap(List::stream)
        .distinct().toList();
  }

  public void add(Stored stored) {
    var prefix = Prefix.of(stored.value());
    seen.add(prefix);
    if (!found.contains(prefix) && specs.stream().anyMatch(spec -> canDecrypt(spec, stored))) {
      found.add(prefix);
    }
  }

  /** Returns the first key that a value needs and no configuration has. */
  public Optional<Prefix> missing() {
    return seen.stream().filter(prefix -> !found.contains(prefix)).findFirst();
  }

  /** Returns the plain text of a value; empty if its key is missing, or is in a KMS. */
  public Optional<byte[]> decrypt(Stored stored) {
    return Prefix.of(stored.value()).equals(Prefix.PLAIN) ? Optional.of(stored.value()) : specs.stream()
        .flatMap(spec -> spec instanceof EncryptionConfig.Key key ? decrypt(key, stored).stream() : Stream.empty())
        .findFirst().map(Stored::value);
  }

  private Optional<Stored> decrypt(EncryptionConfig.Key key, Stored stored) {
    return Prefix.of(key).strip(stored).flatMap(new KeyProvider(key, random)::decrypt);
  }

  private boolean canDecrypt(Spec spec, Stored stored) {
    return switch (spec) {
      case EncryptionConfig.Identity _ -> false;
      case EncryptionConfig.Kms kms -> Prefix.of(kms).strip(stored).isPresent();
      case EncryptionConfig.Key key -> decrypt(key, stored).isPresent();
    };
  }
}

package dev.keelson.orchestrator.encryption;

import static java.util.Objects.requireNonNull;

import dev.keelson.orchestrator.encryption.EncryptionConfig.Spec;
import dev.keelson.orchestrator.history.HistoryKey;
import dev.keelson.orchestrator.registry.ResourceKeys;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.Stored;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the provider for each value, according to one configuration. Immutable.
 *
 * @param running an instance of each configured provider, and of identity
 */
record Providers(
    EncryptionConfig config, Map<Spec, Provider> running, ResourceKeys resources, EncryptionMetrics metrics) {
  byte[] toStore(String key, byte[] value) {
    var resource = config.providers().isEmpty() ? Optional.<String>empty()
        : resources.qualified(key).or(() -> historyResource(key));
    if (resource.isEmpty()) {
      return value;
    }
    var provider = requireNonNull(running.get(config.of(resource.get()).getFirst()));
    if (provider.prefix().equals(Prefix.PLAIN) && key.startsWith(HistoryKey.ROOT)) {
      return value;
    }
    return metrics.measure(resource.get(), "to_storage", provider.prefix(),
        () -> provider.prefix().prependTo(provider.encrypt(key, value)));
  }

  Stored fromStore(Stored stored) {
    var prefix = Prefix.of(stored.value());
    if (config.providers().isEmpty() && prefix.equals(Prefix.PLAIN)) {
      return stored;
    }
    var historyOwner = historyResource(stored.key());
    if (historyOwner.isPresent()) {
      return fromHistory(historyOwner.get(), stored, prefix);
    }
    return resources.qualified(stored.key()).map(resource -> metrics.measure(resource, "from_storage", prefix,
        () -> decrypt(resource, stored).orElseThrow(() -> Refusals.internal(explain(resource, stored)))))
        .orElse(stored);
  }

  /** Entries of the history are encrypted like the objects that they are about. */
  private static Optional<String> historyResource(String key) {
    return HistoryKey.parse(key).map(entry -> entry.object().qualified());
  }

  /**
   * An entry that cannot be decrypted reads as empty, so that it does not fail queries about other objects. Plain text
   * is always read, so that it can be rewritten. If a KMS plugin has failed, the empty entry is stale: it may need
   * rewriting once it can be read.
   */
  private Stored fromHistory(String resource, Stored stored, Prefix prefix) {
    var unreadable = prefix.equals(Prefix.PLAIN) ? stored.with(stored.value(), true) : stored.with(new byte[0], false);
    try {
      return decrypt(resource, stored).orElse(unreadable);
    } catch (Refusal _) {
      return stored.with(new byte[0], true);
    }
  }

  /**
   * Tries each provider with the value's prefix. The result is stale unless the first provider has read it.
   *
   * @throws Refusal if a KMS plugin fails
   */
  Optional<Stored> decrypt(String resource, Stored stored) {
    var specs = config.of(resource);
    for (var spec : specs) {
      var provider = requireNonNull(running.get(spec));
      var plain = provider.prefix().strip(stored).flatMap(provider::decrypt);
      if (plain.isPresent()) {
        return spec.equals(specs.getFirst()) ? plain : Optional.of(stored.with(plain.get().value(), true));
      }
    }
    return Optional.empty();
  }

  /** Returns a message that says why {@link #decrypt} has failed, and how to fix it. */
  String explain(String resource, Stored stored) {
    var prefix = Prefix.of(stored.value());
    if (prefix.equals(Prefix.PLAIN)) {
      return stored.key() + " is stored in plain text, which " + config.source() + " does not allow: add"
          + " \"identity: {}\" as the last provider for " + resource;
    }
    var start = stored.key() + " is encrypted with the " + prefix;
    if (config.source().isEmpty()) {
      return start + ", but this server has no encryption configuration: copy the file from another server or a"
          + " backup to encryption-config.yaml in --cert-dir, or name it with --encryption-provider-config";
    }
    boolean isKeyListed = config.of(resource).stream().map(running::get)
        .anyMatch(provider -> requireNonNull(provider).prefix().strip(stored).isPresent());
    return isKeyListed
        ? start + ", but the one in " + config.source() + " does not decrypt it: restore the original key from another"
            + " server or a backup, or, if the value is damaged, delete it with keelson-etcdctl"
        : start + ", which " + config.source() + " does not list for " + resource + ": add it from another server or a"
            + " backup";
  }

  List<KmsProvider> kms() {
    return running.values().stream().filter(KmsProvider.class::isInstance).map(KmsProvider.class::cast).toList();
  }
}

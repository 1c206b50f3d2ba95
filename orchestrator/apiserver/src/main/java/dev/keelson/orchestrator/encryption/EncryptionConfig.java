package dev.keelson.orchestrator.encryption;

import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.codec.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A valid EncryptionConfiguration.
 *
 * @param source the file, for messages; empty for {@link #NONE}
 * @param providers the providers by resource or wildcard ({@code secrets}, {@code *.apps}, {@code *.}, {@code *.*}).
 *     The first one writes; a provider with several keys has one entry for each
 */
public record EncryptionConfig(String source, Map<String, List<Spec>> providers) {
  public static final EncryptionConfig NONE = new EncryptionConfig("", Map.of());

  static final String ANY = "*.*";

  /** A provider as the file configures it: identity, a key or a KMS plugin. */
  public sealed interface Spec {}

  public record Identity() implements Spec {}

  /** A key in the file; {@code secret} is in base64. */
  public record Key(Algorithm algorithm, String name, String secret) implements Spec {
    @Override
    public String toString() {
      return algorithm + " key \"" + name + "\"";
    }
  }

  public record Kms(String name, Path socket, Duration timeout) implements Spec {}

  public enum Algorithm {
    AESCBC,
    AESGCM,
    SECRETBOX;

    /** Returns the name used in the file and in stored values. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public EncryptionConfig {
    providers = Map.copyOf(providers);
  }

  /** Reads a file. Errors name the file, the line and the cause, and never quote a key. */
  public static EncryptionConfig read(Path file) throws IOException {
    return parse(TextFile.read(file));
  }

  public static EncryptionConfig parse(TextFile file) throws IOException {
    return new ConfigReader(new SettingsFile(file)).read();
  }

  /** Returns the providers of a resource such as {@code deployments.apps}; identity if no rule names it. */
  public List<Spec> of(String resource) {
    var named = providers.getOrDefault(resource, providers.getOrDefault(groupWildcard(resource), providers.get(ANY)));
    return named == null ? List.of(new Identity()) : named;
  }

  /** Whether any value is encrypted when it is written. */
  public boolean encrypts() {
    return providers.values().stream().anyMatch(specs -> !(specs.getFirst() instanceof Identity));
  }

  static String groupWildcard(String resource) {
    return resource.contains(".") ? "*" + resource.substring(resource.indexOf('.')) : "*.";
  }
}

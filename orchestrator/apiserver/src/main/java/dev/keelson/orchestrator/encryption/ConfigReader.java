package dev.keelson.orchestrator.encryption;

import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.codec.SettingsFile;
import dev.keelson.orchestrator.config.ConfigNode;
import dev.keelson.orchestrator.encryption.EncryptionConfig.Algorithm;
import dev.keelson.orchestrator.encryption.EncryptionConfig.Kms;
import dev.keelson.orchestrator.encryption.EncryptionConfig.Spec;
import dev.keelson.orchestrator.pki.NaclSecretBox;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and validates one EncryptionConfiguration. It refuses what kube-apiserver refuses. */
final class ConfigReader {
  private static final String API_VERSION = "apiserver.config.k8s.io/v1";
  private static final String KIND = "EncryptionConfiguration";
  private static final List<String> PROVIDERS = List.of("aescbc", "aesgcm", "secretbox", "kms", "identity");
  private static final Set<String> NOT_SERVED =
      Set.of("apiserveripinfo", "serviceipallocations", "servicenodeportallocations");
  private static final String SCHEME = "unix://";
  private static final Duration KMS_TIMEOUT = Duration.ofSeconds(3);

  private final SettingsFile file;
  private final Map<String, List<Spec>> providers = new HashMap<>();
  private final Set<String> kmsNames = new HashSet<>();

  ConfigReader(SettingsFile file) {
    this.file = file;
  }

  EncryptionConfig read() throws IOException {
    var _ = file.plainObject(); // a resource with an invisible character in its name would stay unencrypted
    var root = new ConfigNode(file.strictObject(), "");
    var type = root.json().path("apiVersion").asText() + " " + root.json().path("kind").asText();
    // The second form is from Kubernetes 1.7. Guides still have it, and kube-apiserver still reads it.
    if (!type.equals(API_VERSION + " " + KIND) && !type.equals("v1 EncryptionConfig")) {
      throw file.error("expected apiVersion: " + API_VERSION + " and kind: " + KIND);
    }
    try {
      requireOnly(root, List.of("apiVersion", "kind", "resources"));
      items(root.get("resources")).forEach(this::rule);
    } catch (ConfigNode.Invalid invalid) {
      throw file.error(String.valueOf(invalid.getMessage()));
    }
    return new EncryptionConfig(file.source().name(), providers);
  }

  private void rule(ConfigNode rule) {
    requireOnly(rule, List.of("resources", "providers"));
    var specs = new ArrayList<Spec>();
    for (var provider : items(rule.get("providers"))) {
      specs.addAll(provider(provider));
    }
    var names = new ArrayList<String>();
    for (var item : items(rule.get("resources"))) {
      var name = resource(item);
      for (var other : names) {
        if (covers(other, name) || covers(name, other)) {
          throw item.forbidden("\"" + name + "\" overlaps \"" + other + "\" in the same list; remove one of them");
        }
      }
      for (var wildcard : List.of(EncryptionConfig.groupWildcard(name), EncryptionConfig.ANY)) {
        if (providers.containsKey(wildcard)) {
          throw item.forbidden("\"" + name + "\" is masked by the earlier rule \"" + wildcard + "\"; put it first");
        }
      }
      names.add(name);
      providers.merge(name, List.copyOf(specs), (old, more) -> Stream.concat(old.stream(), more.stream()).toList());
    }
  }

  private static boolean covers(String rule, String name) {
    return List.of(name, EncryptionConfig.groupWildcard(name), EncryptionConfig.ANY).contains(rule);
  }

  private String resource(ConfigNode item) {
    var name = item.requiredText();
    var group = EncryptionConfig.groupWildcard(name).substring(2);
    if (!name.equals(name.toLowerCase(Locale.ROOT))) {
      throw item.forbidden("\"" + name + "\" has capital letters; use the plural name in lower case, such as secrets");
    }
    if (name.equals("*")) {
      throw item.forbidden("use \"*.\" for all resources of the core group, or \"*.*\" for all resources");
    }
    if (group.equals("*") && !name.equals(EncryptionConfig.ANY)) {
      throw item.forbidden("\"" + name + "\" names a resource in all groups; name its group instead");
    }
    if (group.equals("events.k8s.io")) {
      throw item.forbidden("the objects of events.k8s.io are stored in the core group; use \"events\"");
    }
    if (group.equals("extensions") || NOT_SERVED.contains(name)) {
      throw item.forbidden("\"" + name + "\" is not a stored resource of the API; remove it");
    }
    return group.isEmpty() && !name.equals("*.") ? name.replace(".", "") : name;
  }

  private List<? extends Spec> provider(ConfigNode provider) {
    requireOnly(provider, PROVIDERS);
    var given = PROVIDERS.stream().filter(name -> provider.get(name).isPresent()).toList();
    if (given.size() != 1) {
      throw provider.forbidden("must have exactly one of aescbc, aesgcm, secretbox, kms and \"identity: {}\"; start"
          + " each provider with a dash");
    }
    var settings = provider.get(given.getFirst());
    return switch (given.getFirst()) {
      case "identity" -> {
        requireOnly(settings, List.of());
        yield List.of(new EncryptionConfig.Identity());
      }
      case "kms" -> List.of(kms(settings));
      default -> keys(settings, Algorithm.valueOf(given.getFirst().toUpperCase(Locale.ROOT)));
    };
  }

  private List<EncryptionConfig.Key> keys(ConfigNode settings, Algorithm algorithm) {
    requireOnly(settings, List.of("keys"));
    var keys = new ArrayList<EncryptionConfig.Key>();
    for (var key : items(settings.get("keys"))) {
      requireOnly(key, List.of("name", "secret"));
      keys.add(
          new EncryptionConfig.Key(algorithm, key.get("name").requiredText(), secret(key.get("secret"), algorithm)));
    }
    return keys;
  }

  private String secret(ConfigNode secret, Algorithm algorithm) {
    var remedy = "; create a key with \"head -c 32 /dev/urandom | base64\"";
    var text = secret.requiredText().replace("\n", "");
    int bytes;
    try {
      bytes = Base64.getDecoder().decode(text).length;
    } catch (IllegalArgumentException malformed) {
      throw secret.forbidden("is not base64" + remedy);
    }
    var sizes = algorithm == Algorithm.SECRETBOX ? List.of(NaclSecretBox.KEY_BYTES) : List.of(16, 24, 32);
    if (!sizes.contains(bytes)) {
      throw secret.forbidden("has " + bytes + " bytes, but " + algorithm + " needs "
          + sizes.stream().map(String::valueOf).collect(Collectors.joining(" or ")) + remedy);
    }
    return text;
  }

  private Kms kms(ConfigNode kms) {
    requireOnly(kms, List.of("apiVersion", "name", "endpoint", "timeout", "cachesize"));
    if (!kms.json().path("apiVersion").asText().equals("v2")) {
      throw kms.forbidden("only KMS v2 is supported; set apiVersion: v2, with a plugin that implements it");
    }
    if (kms.get("cachesize").isPresent()) {
      throw kms.get("cachesize").forbidden("does not apply to KMS v2; remove it");
    }
    var name = kms.get("name").requiredText();
    if (name.contains(":") || !kmsNames.add(name)) {
      throw kms.get("name").forbidden("must be unique in the file, and must not contain a colon");
    }
    var endpoint = kms.get("endpoint").requiredText();
    if (!endpoint.startsWith(SCHEME + "/") || endpoint.startsWith(SCHEME + "/@")) {
      throw kms.get("endpoint").forbidden("must name a socket file, such as unix:///run/kms.sock");
    }
    var timeout = kms.get("timeout");
    return new Kms(name, Path.of(endpoint.substring(SCHEME.length())), !timeout.isPresent() ? KMS_TIMEOUT
        : GoDuration.tryParse(timeout.json().asText()).filter(Duration::isPositive)
            .orElseThrow(() -> timeout.forbidden("must be a positive duration, such as 3s")));
  }

  private static void requireOnly(ConfigNode object, List<String> fields) {
    // A line that lacks the space after its colon becomes a field name that contains the key.
    if (object.json().propertyStream().anyMatch(member -> !member.getKey().matches("[A-Za-z]{1,20}"))) {
      throw object.forbidden("unknown field; valid fields: " + String.join(", ", fields));
    }
    var _ = object.fields(fields.toArray(String[]::new));
  }

  private static List<ConfigNode> items(ConfigNode list) {
    if (list.items().isEmpty()) {
      throw list.required("give at least one item");
    }
    return list.items();
  }
}

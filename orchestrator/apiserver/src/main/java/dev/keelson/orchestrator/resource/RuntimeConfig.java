package dev.keelson.orchestrator.resource;

import dev.keelson.orchestrator.release.Release;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which built-in versions and resources are enabled (kube-apiserver's {@code --runtime-config}). A more specific
 * setting wins.
 *
 * @param choices the settings, by keys such as {@code api/all}, {@code api/beta}, {@code apps/v1},
 *     {@code apps/v1/deployments}
 * @param release {@code --emulated-version}
 * @param listsRemoved whether discovery shows the versions that Kubernetes has removed, to all clients
 */
public record RuntimeConfig(Map<String, Boolean> choices, Release release, boolean listsRemoved) {
  /** Serves what Kubernetes serves by default, and its removed versions. */
  public static final RuntimeConfig DEFAULT = new RuntimeConfig(Map.of(), Release.LATEST, true);

  private static final Pattern CHOICE = Pattern.compile("([^=/]+(?:/[^=/]+){0,2})(?:=(true|false|))?");

  public RuntimeConfig {
    choices = Map.copyOf(choices);
  }

  /**
   * Reads {@code NAME=true} and {@code NAME=false}.
   *
   * @throws IllegalArgumentException if a setting has another form
   */
  public static RuntimeConfig of(Collection<String> texts) {
    var choices = new HashMap<String, Boolean>();
    for (var text : texts) {
      var choice = CHOICE.matcher(text);
      if (!choice.matches()) {
        throw new IllegalArgumentException("--runtime-config=" + text + " is invalid: use api/all=false,"
            + " GROUP/VERSION=true or GROUP/VERSION/RESOURCE=false");
      }
      var name = choice.group(1).matches("v\\d+") ? "api/" + choice.group(1) : choice.group(1);
      choices.put(name, !"false".equals(choice.group(2)));
    }
    return new RuntimeConfig(choices, Release.LATEST, true);
  }

  public RuntimeConfig emulating(Release other) {
    return new RuntimeConfig(choices, other, listsRemoved);
  }

  public RuntimeConfig listingRemoved(boolean lists) {
    return new RuntimeConfig(choices, release, lists);
  }

  boolean serves(Resource resource) {
    if (resource.has(Trait.HIDDEN)) {
      return false;
    }
    var version = (resource.group().isEmpty() ? "api" : resource.group()) + "/" + resource.version().version();
    return Stream.of(version + "/" + resource.plural(), version, "api/" + maturity(resource.version()), "api/all")
        .map(name -> Optional.ofNullable(choices.get(name))).flatMap(Optional::stream).findFirst()
        .orElse(!resource.has(Trait.OPTIONAL));
  }

  private static String maturity(GroupVersion version) {
    var text = version.version();
    return text.contains("alpha") ? "alpha" : text.contains("beta") ? "beta" : "ga";
  }
}

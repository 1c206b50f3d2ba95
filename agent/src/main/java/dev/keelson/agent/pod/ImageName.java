package dev.keelson.agent.pod;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A fully qualified image reference, with the defaults filled in as container runtimes resolve it.
 *
 * @param registry such as {@code docker.io}
 * @param path such as {@code library/nginx}
 * @param tag {@code :TAG}, {@code @DIGEST} or both
 */
public record ImageName(String registry, String path, String tag) {
  /** Parts of a path are words with dots, one or two underscores or any number of dashes between them. */
  private static final Pattern VALID = Pattern.compile(
      "(?:(?:[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+\\])(?::\\d+)?/)?[a-z0-9]+(?:(?:[./_]|__|-+)[a-z0-9]+)*"
          + "(?::[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(?:@[A-Za-z][A-Za-z0-9_+.-]*:[0-9A-Fa-f]{32,})?");

  private static final int PATH_CHARS_MAX = 255;

  /** Returns why the text is not a valid image reference, in kubelet's words, or empty if it is valid. */
  public static Optional<String> validationError(String text) {
    var path = of(text).path();
    var error = !path.equals(path.toLowerCase(Locale.ROOT))
        ? "invalid reference format: repository name (" + path + ") must be lowercase"
        : path.length() > PATH_CHARS_MAX ? "repository name must not be more than 255 characters"
        : VALID.matcher(text).matches() ? "" : "invalid reference format";
    return error.isEmpty() ? Optional.empty() : Optional.of(
        "Failed to apply default image tag \"" + text + "\": couldn't parse image name \"" + text + "\": " + error);
  }

  public static ImageName of(String text) {
    int slash = text.indexOf('/');
    var first = slash < 0 ? "" : text.substring(0, slash);
    boolean hasRegistry = first.contains(".") || first.contains(":") || first.equals("localhost")
        || !first.equals(first.toLowerCase(Locale.ROOT));
    var registry = hasRegistry ? first : "docker.io";
    var rest = hasRegistry ? text.substring(slash + 1) : text;
    var path = rest.split("[:@]", 2)[0];
    var tag = rest.substring(path.length());
    var full = registry.equals("docker.io") && !path.contains("/") ? "library/" + path : path;
    return new ImageName(registry, full, tag.isEmpty() ? ":latest" : tag);
  }

  /** Returns the last part of the path. */
  public String baseName() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Returns the name without the tag, such as {@code docker.io/library/nginx}. */
  public String repository() {
    return registry + "/" + path;
  }

  @Override
  public String toString() {
    return repository() + tag;
  }
}

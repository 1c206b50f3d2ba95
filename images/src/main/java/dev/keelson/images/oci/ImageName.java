package dev.keelson.images.oci;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The complete name of a tagged image. Its parts are valid, so they are safe in file names.
 *
 * @param registry such as {@code docker.io}
 * @param repository such as {@code library/nginx}
 */
public record ImageName(String registry, String repository, String tag) {
  public static final String DOCKER_HUB = "docker.io";

  private static final int LENGTH_MAX = 255;
  private static final String COMPONENT = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
  private static final Pattern REPOSITORY = Pattern.compile(COMPONENT + "(?:/" + COMPONENT + ")*");
  private static final Pattern REGISTRY =
      Pattern.compile("(?:[a-zA-Z0-9][a-zA-Z0-9.-]*|\\[[0-9a-fA-F:]+])(?::[0-9]+)?");
  private static final Pattern TAG = Pattern.compile("\\w[\\w.-]{0,127}");

  public ImageName {
    if (!isValid(registry, repository, tag)) {
      throw new IllegalArgumentException("invalid image name " + registry + "/" + repository + ":" + tag);
    }
  }

  public static boolean isValid(String registry, String repository, String tag) {
    return registry.length() + repository.length() < LENGTH_MAX && REGISTRY.matcher(registry).matches()
        && REPOSITORY.matcher(repository).matches() && TAG.matcher(tag).matches();
  }

  /** Completes a name as Docker and Kubernetes do. It is empty if the name is invalid or has a digest. */
  public static Optional<ImageName> parse(String text) {
    var colon = text.lastIndexOf(':');
    var tagged = colon > text.lastIndexOf('/');
    var tag = tagged ? text.substring(colon + 1) : "latest";
    var repository = tagged ? text.substring(0, colon) : text;
    var registry = DOCKER_HUB;
    var first = repository.substring(0, Math.max(0, repository.indexOf('/')));
    if (first.contains(".") || first.contains(":") || first.equals("localhost")) {
      registry = first.equals("index.docker.io") ? DOCKER_HUB : first;
      repository = repository.substring(first.length() + 1);
    }
    if (registry.equals(DOCKER_HUB) && !repository.contains("/")) {
      repository = "library/" + repository;
    }
    return isValid(registry, repository, tag)
        ? Optional.of(new ImageName(registry, repository, tag))
        : Optional.empty();
  }

  /** Parses a name that is a constant of the program, and throws if it is invalid. */
  public static ImageName of(String text) {
    return parse(text).orElseThrow(() -> new IllegalArgumentException("invalid image name " + text));
  }

  /** The name as people write it, without {@code docker.io/library/}. */
  public String familiar() {
    return registry.equals(DOCKER_HUB) ? repository.replaceFirst("^library/(?=[^/]*$)", "") + ":" + tag : toString();
  }

  @Override
  public String toString() {
    return registry + "/" + repository + ":" + tag;
  }
}

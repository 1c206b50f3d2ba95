package dev.keelson.agent.runtime.image;

import dev.keelson.agent.pod.ImageName;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * A key of a pull secret, such as {@code *.registry.example:5000/team}. It matches images by kubelet's rules.
 *
 * @param host the host and port; each label may have the wildcards {@code *} and {@code ?}
 * @param path a prefix of repositories, without the leading slash
 */
record CredentialKey(String host, String path) {
  /** Docker Hub has several names; its credentials are stored under the oldest. */
  static final String DOCKER_HUB = "index.docker.io";

  /** A wildcard sorts before letters and digits, and a prefix before the longer string. */
  static final Comparator<CredentialKey> MOST_SPECIFIC_FIRST =
      Comparator.comparing(CredentialKey::host).thenComparing(CredentialKey::path).reversed();

  /** The scheme and the API version that {@code docker login} records are ignored. */
  static CredentialKey parse(String key) {
    var parts = key.replaceFirst("^https?://", "").split("/", 2);
    return new CredentialKey(canonical(parts[0]), parts.length == 1 ? "" : parts[1].replaceFirst("^v[12](/|$)", ""));
  }

  static String canonical(String host) {
    return host.equals("docker.io") || host.equals("registry-1.docker.io") ? DOCKER_HUB : host;
  }

  boolean matches(ImageName image) {
    return image.path().startsWith(path)
        && (host.equals(canonical(image.registry())) || matchesLabels(image.registry()));
  }

  private boolean matchesLabels(String registry) {
    var pattern = host.split(":", 2);
    var actual = registry.split(":", 2);
    var patterns = pattern[0].split("\\.", -1);
    var labels = actual[0].split("\\.", -1);
    return Arrays.equals(pattern, 1, pattern.length, actual, 1, actual.length) && patterns.length == labels.length
        && IntStream.range(0, labels.length).allMatch(i -> matchesLabel(patterns[i], labels[i]));
  }

  /** Avoids a regular expression, in which a tenant's key with many asterisks could take exponential time. */
  private static boolean matchesLabel(String pattern, String label) {
    int next = 0;
    int afterStar = -1;
    int starEnd = 0;
    for (int i = 0; i < label.length(); ) {
      char expected = next < pattern.length() ? pattern.charAt(next) : 0;
      if (expected == '*') {
        afterStar = ++next;
        starEnd = i;
      } else if (expected == '?' || expected == label.charAt(i)) {
        next++;
        i++;
      } else if (afterStar >= 0) {
        next = afterStar;
        i = ++starEnd;
      } else {
        return false;
      }
    }
    return pattern.substring(next).chars().allMatch(rest -> rest == '*');
  }
}

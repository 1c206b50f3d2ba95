package dev.keelson.api.etcd.cluster;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates and sorts peer URLs, as etcd's {@code types.NewURLs} does. */
public final class PeerUrls {
  private static final Pattern URL = Pattern.compile("(?:([A-Za-z][A-Za-z0-9+.-]*):)?(?://([^/?#]*))?([^?#]*).*");
  private static final Set<String> SCHEMES = Set.of("http", "https", "unix", "unixs");

  /** The URLs are invalid. Messages match those of Go and etcd. */
  public static final class InvalidUrlException extends Exception {
    public InvalidUrlException(String message) {
      super(message);
    }
  }

  private PeerUrls() {}

  /** Validates the URLs and returns them sorted, as etcd stores them. */
  public static List<String> validateAndSort(List<String> urls) throws InvalidUrlException {
    for (String url : urls) {
      check(url.strip());
    }
    if (urls.isEmpty()) {
      throw new InvalidUrlException("no valid URLs given");
    }
    return urls.stream().map(String::strip).sorted().toList();
  }

  private static void check(String url) throws InvalidUrlException {
    var parts = URL.matcher(url);
    if (!parts.matches() || (parts.group(1) == null && url.split("/", 2)[0].contains(":"))) {
      throw new InvalidUrlException("parse \"" + url + "\": first path segment in URL cannot contain colon");
    }
    if (!SCHEMES.contains(String.valueOf(parts.group(1)))) {
      throw new InvalidUrlException("URL scheme must be http, https, unix, or unixs: " + url);
    }
    if (String.valueOf(parts.group(1)).startsWith("unix") && url.matches("unixs?:///[^\\s,]+")) {
      return;
    }
    var host = parts.group(2) == null ? "" : parts.group(2);
    if (!host.matches(".*:[^:\\]]*")) {
      throw new InvalidUrlException("URL address does not have the form \"host:port\": " + url);
    }
    if (!String.valueOf(parts.group(3)).isEmpty()) {
      throw new InvalidUrlException("URL must not contain a path: " + url);
    }
  }
}

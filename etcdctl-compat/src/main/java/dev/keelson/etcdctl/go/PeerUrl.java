package dev.keelson.etcdctl.go;

import dev.keelson.base.GoSyntaxException;
import java.util.Set;

/** Checks a peer URL like etcd. */
public final class PeerUrl {
  private static final Set<String> SCHEMES = Set.of("http", "https", "unix", "unixs");

  private PeerUrl() {}

  /** Validates the URL, and returns it without surrounding blanks. */
  public static String validate(String text) throws GoSyntaxException {
    var stripped = text.strip();
    var url = GoUrl.parse(stripped);
    if (!SCHEMES.contains(url.scheme())) {
      throw new GoSyntaxException("URL scheme must be http, https, unix, or unixs: " + stripped);
    }
    if (url.scheme().startsWith("unix") && url.authority().isEmpty() && !url.path().isEmpty()) {
      return stripped; // the absolute path of a socket
    }
    if (url.authority().lastIndexOf(':') <= url.authority().lastIndexOf(']')) {
      throw new GoSyntaxException("URL address does not have the form \"host:port\": " + stripped);
    }
    if (!url.path().isEmpty()) {
      throw new GoSyntaxException("URL must not contain a path: " + stripped);
    }
    return stripped;
  }
}

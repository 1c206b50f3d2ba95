package dev.keelson.raft.wire;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A peer URL, parsed. The list of members may hold URLs that {@link java.net.URI} refuses.
 *
 * @param host the host without brackets; with TLS, the name that the certificate must have
 * @param socketFile the path of a unix socket; empty for TCP
 */
record PeerUrl(String text, boolean secure, String host, int port, Optional<String> socketFile) {
  private static final int PORT_MAX = 65_535;
  private static final Pattern URL = Pattern.compile("(https?|unixs?)://(.+)");
  private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[([^/]+)]|([^/:]+)):(\\d{1,5})/?");

  /** Returns empty for an unusable URL. As in etcd, unix://localhost:2380 is the file localhost:2380. */
  static Optional<PeerUrl> parse(String text) {
    Matcher url = URL.matcher(text);
    if (!url.matches()) {
      return Optional.empty();
    }
    boolean secure = url.group(1).endsWith("s");
    Optional<String> file = url.group(1).startsWith("unix") ? Optional.of(url.group(2)) : Optional.empty();
    Matcher address = HOST_AND_PORT.matcher(url.group(2));
    if (!address.matches() || Integer.parseInt(address.group(3)) > PORT_MAX) {
      return file.map(_ -> new PeerUrl(text, secure, "localhost", 0, file));
    }
    String host = address.group(1) == null ? address.group(2) : address.group(1);
    return Optional.of(new PeerUrl(text, secure, host, Integer.parseInt(address.group(3)), file));
  }
}

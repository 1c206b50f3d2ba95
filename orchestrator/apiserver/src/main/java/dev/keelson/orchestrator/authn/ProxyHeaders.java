package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.pki.ClusterKeys.FrontProxy;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * In which headers front proxies name the user of a request. Aggregated servers are told the same.
 *
 * @param proxies common names of their certificates; empty for any
 * @param users the first of these headers that is there has the name
 * @param uids the same for the UID; empty if proxies pass none
 * @param groups headers with a group each
 * @param extraPrefixes begin the names of all other headers about the user
 */
public record ProxyHeaders(
    List<String> proxies, List<String> users, List<String> uids, List<String> groups, List<String> extraPrefixes) {
  /** The header in which aggregated servers get the UID. */
  public static final String UID = "X-Remote-Uid";

  public static final ProxyHeaders USUAL = new ProxyHeaders(List.of(FrontProxy.NAME), List.of("X-Remote-User"),
      List.of(), List.of("X-Remote-Group"), List.of("X-Remote-Extra-"));

  public ProxyHeaders {
    proxies = List.copyOf(proxies);
    users = List.copyOf(users);
    uids = List.copyOf(uids);
    groups = List.copyOf(groups);
    extraPrefixes = List.copyOf(extraPrefixes);
  }

  /** These, and one more proxy. */
  public ProxyHeaders and(String proxy) {
    return proxies.isEmpty() || proxies.contains(proxy) ? this
        : new ProxyHeaders(Stream.concat(proxies.stream(), Stream.of(proxy)).toList(), users, uids, groups,
            extraPrefixes);
  }

  /** Whether a header says who the user is, in these words or in the usual ones: clients must not say that. */
  public boolean include(String header) {
    var name = header.toLowerCase(Locale.ROOT);
    return name.startsWith("x-remote-")
        || Stream.of(users, uids, groups).flatMap(List::stream).anyMatch(name::equalsIgnoreCase)
        || extraPrefixes.stream().anyMatch(prefix -> name.startsWith(prefix.toLowerCase(Locale.ROOT)));
  }
}

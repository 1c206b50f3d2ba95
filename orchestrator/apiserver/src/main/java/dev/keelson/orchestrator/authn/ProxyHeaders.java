package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.pki.ClusterKeys.FrontProxy;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The headers in which front proxies name the user of a request. Aggregated servers get the same headers.
 *
 * @param proxies the allowed common names of proxy certificates; empty allows any
 * @param users the headers for the user name; the first one present counts
 * @param uids the headers for the UID; empty if proxies pass none
 * @param groups the headers with one group per value
 * @param extraPrefixes the name prefixes of the headers with extra attributes
 */
public record ProxyHeaders(
    List<String> proxies, List<String> users, List<String> uids, List<String> groups, List<String> extraPrefixes) {
  /** The header in which aggregated servers get the UID. */
  public static final String UID = "X-Remote-Uid";

  public static final ProxyHeaders DEFAULT = new ProxyHeaders(List.of(FrontProxy.NAME), List.of("X-Remote-User"),
      List.of(), List.of("X-Remote-Group"), List.of("X-Remote-Extra-"));

  public ProxyHeaders {
    proxies = List.copyOf(proxies);
    users = List.copyOf(users);
    uids = List.copyOf(uids);
    groups = List.copyOf(groups);
    extraPrefixes = List.copyOf(extraPrefixes);
  }

  /** Returns a copy that also allows the given proxy name. */
  public ProxyHeaders withProxy(String proxy) {
    return proxies.isEmpty() || proxies.contains(proxy) ? this
        : new ProxyHeaders(Stream.concat(proxies.stream(), Stream.of(proxy)).toList(), users, uids, groups,
            extraPrefixes);
  }

  /** Whether this is a configured or standard identity header, which must not be forwarded from a client. */
  public boolean isIdentityHeader(String header) {
    var name = header.toLowerCase(Locale.ROOT);
    return name.startsWith("x-remote-")
        || Stream.of(users, uids, groups).flatMap(List::stream).anyMatch(name::equalsIgnoreCase)
        || extraPrefixes.stream().anyMatch(prefix -> name.startsWith(prefix.toLowerCase(Locale.ROOT)));
  }
}

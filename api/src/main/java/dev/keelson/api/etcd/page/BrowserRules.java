package dev.keelson.api.etcd.page;

import dev.keelson.base.HostName;
import dev.keelson.serving.http.HttpHandler;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Which web pages may use a client URL.
 *
 * @param origins the allowed origins as browsers send them, or an asterisk for all
 * @param hosts tests the name in a Host header
 * @param refusesOthers whether requests of other origins are refused; otherwise only their responses are unreadable
 */
public record BrowserRules(Set<String> origins, Predicate<String> hosts, boolean refusesOthers) {
  static final String ALL = "*";

  /** Matches an IP address or an empty host, which DNS rebinding cannot use. */
  private static final Pattern IP_OR_EMPTY = Pattern.compile("[\\d.]*|.*:.*");

  /** As in etcd: an empty set allows all. */
  public static BrowserRules permissive(Set<String> origins, Set<String> hosts) {
    return new BrowserRules(origins.isEmpty() ? Set.of(ALL) : origins,
        name -> hosts.isEmpty() || hosts.contains(ALL) || hosts.contains(name), false);
  }

  /** Allows only what is listed, and the server's own names and origin. */
  public static BrowserRules restrictive(Set<String> origins, Set<String> hosts, List<String> ownUrls)
      throws IOException {
    var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(hosts);
    names.addAll(List.of("localhost", HostName.read()));
    ownUrls.forEach(url -> names.add(KnownHosts.name(url.replaceFirst(".*://", ""))));
    return new BrowserRules(
        origins, name -> names.contains(ALL) || names.contains(name) || IP_OR_EMPTY.matcher(name).matches(), true);
  }

  public HttpHandler wrap(HttpHandler inner) {
    return new KnownHosts(hosts, new Cors(this, inner));
  }
}

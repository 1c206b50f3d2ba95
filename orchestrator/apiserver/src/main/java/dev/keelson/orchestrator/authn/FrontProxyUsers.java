package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.ClientCertificates;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Authenticates a front proxy by its certificate, and takes the user's name from its headers. */
public final class FrontProxyUsers {
  private final ClientCertificates proxies;
  private final ProxyHeaders headers;

  /** @param proxies verifies the certificates of proxies, which may claim any user */
  public FrontProxyUsers(ClientCertificates proxies, ProxyHeaders headers) {
    this.proxies = proxies;
    this.headers = headers;
  }

  /** Returns the user in the headers; empty if there is none or the sender is not a trusted proxy. */
  Optional<User> authenticate(HttpCall call) {
    // Check the header first: most requests lack it, and verifying their certificates here would be wasted.
    return first(call, headers.users()).filter(_ -> isFromProxy(call))
        .map(name -> new User(name, first(call, headers.uids()).orElse(""), groups(call), extra(call)));
  }

  private static Optional<String> first(HttpCall call, List<String> names) {
    return names.stream().flatMap(header -> Impersonation.headerValues(call, header).stream().limit(1))
        .filter(value -> !value.isBlank()).findFirst();
  }

  private boolean isFromProxy(HttpCall call) {
    try {
      return proxies.authenticate(call.clientCertificates())
          .filter(proxy -> headers.proxies().isEmpty() || headers.proxies().contains(proxy.name())).isPresent();
    } catch (BadCredentials other) {
      return false; // it may be a user's certificate
    }
  }

  private List<String> groups(HttpCall call) {
    return headers.groups().stream().flatMap(header -> Impersonation.headerValues(call, header).stream())
        .filter(group -> !group.isEmpty()).toList();
  }

  private Map<String, List<String>> extra(HttpCall call) {
    var extra = new TreeMap<String, List<String>>();
    for (var header : call.headerNames()) {
      var name = header.toLowerCase(Locale.ROOT);
      headers.extraPrefixes().stream().filter(prefix -> name.startsWith(prefix.toLowerCase(Locale.ROOT))).findFirst()
          .ifPresent(prefix -> extra.put(
              Impersonation.unescaped(name.substring(prefix.length())), Impersonation.headerValues(call, header)));
    }
    return extra;
  }
}

package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.PercentEncoding;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The user that a request wants to impersonate ({@code kubectl --as}). Authorization decides separately for each part
 * whether it may.
 *
 * @param groups the requested groups; if empty, {@link #user()} derives them
 */
public record Impersonation(String name, String uid, List<String> groups, Map<String, List<String>> extra) {
  private static final String USER = "impersonate-user";
  private static final String UID = "impersonate-uid";
  private static final String GROUP = "impersonate-group";
  private static final String EXTRA = "impersonate-extra-";

  public Impersonation {
    groups = List.copyOf(groups);
    extra = Map.copyOf(extra);
  }

  /**
   * Reads the headers; empty when there are none.
   *
   * @throws Refusal if there are impersonation headers, but none for the user
   */
  public static Optional<Impersonation> of(HttpCall call) {
    var extra = new TreeMap<String, List<String>>();
    for (var header : call.headerNames()) {
      var name = header.toLowerCase(Locale.ROOT);
      if (name.startsWith(EXTRA)) {
        extra.put(unescaped(name.substring(EXTRA.length())), headerValues(call, header));
      }
    }
    var name = call.header(USER).map(PercentEncoding::text).orElse("");
    var wanted = new Impersonation(name, call.header(UID).map(PercentEncoding::text).orElse(""),
        headerValues(call, GROUP), extra);
    if (!name.isEmpty()) {
      return Optional.of(wanted);
    }
    if (wanted.uid.isEmpty() && wanted.groups.isEmpty() && wanted.extra.isEmpty()) {
      return Optional.empty();
    }
    throw Refusals.badRequest("requested %s without impersonating a user".formatted(wanted.parts()));
  }

  /** Decodes a header's values as UTF-8, which is how Go's clients send them. */
  static List<String> headerValues(HttpCall call, String header) {
    return call.headers(header).stream().map(PercentEncoding::text).toList();
  }

  private List<String> parts() {
    var parts = new ArrayList<String>();
    groups.forEach(group -> parts.add("group " + group));
    extra.keySet().forEach(key -> parts.add("extra " + key));
    if (!uid.isEmpty()) {
      parts.add("uid " + uid);
    }
    return parts;
  }

  /** Decodes an extra key, which is percent-encoded if it is not a valid header name. */
  static String unescaped(String key) {
    try {
      return URLDecoder.decode(key.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      return key;
    }
  }

  /** Returns the user with the implied groups: those of a service account, and system:(un)authenticated. */
  public User user() {
    var own = groups.isEmpty()
        ? Names.ServiceAccount.of(name).map(Names.ServiceAccount::groups).orElse(List.of())
        : groups;
    var user = new User(name, uid, own, extra);
    if (name.equals(Names.ANONYMOUS)) {
      return user.withGroup(Names.UNAUTHENTICATED);
    }
    return user.isIn(Names.UNAUTHENTICATED) ? user : user.withGroup(Names.AUTHENTICATED);
  }
}

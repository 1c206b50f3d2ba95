package dev.keelson.orchestrator.user;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An authenticated user (authentication.k8s.io's UserInfo).
 *
 * @param uid may be empty
 * @param extra what the authenticator adds, such as the pod that a token is bound to
 */
public record User(String name, String uid, List<String> groups, Map<String, List<String>> extra) {
  public static final User ANONYMOUS = new User(Names.ANONYMOUS, "", List.of(Names.UNAUTHENTICATED), Map.of());
  /** A server as a client of its own API. */
  public static final User SERVER =
      new User("system:apiserver", "", List.of("system:masters", "system:authenticated"), Map.of());

  public User {
    groups = List.copyOf(groups);
    extra = Collections.unmodifiableMap(new LinkedHashMap<>(extra));
  }

  public boolean isIn(String group) {
    return groups.contains(group);
  }

  /** Checks the name too, because a certificate or a token may name the anonymous user. */
  public boolean isAuthenticated() {
    return isIn(Names.AUTHENTICATED) && !name.equals(Names.ANONYMOUS);
  }

  public User withGroup(String group) {
    return isIn(group) ? this : new User(name, uid, Stream.concat(groups.stream(), Stream.of(group)).toList(), extra);
  }
}

package dev.keelson.api.etcd.console;

import dev.keelson.store.auth.AuthState;
import dev.keelson.store.auth.User;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The console sessions of this member. A session ends after {@link #LIFETIME}, or when its user is deleted or gets a
 * new password. Thread-safe.
 */
final class Sessions {
  static final Duration LIFETIME = Duration.ofHours(8);

  /** The limit is per user, so nobody can evict the sessions of others by logging in repeatedly. */
  static final int PER_USER_MAX = 16;

  private static final int ID_BYTES = 32;

  private final LongSupplier monotonicNanos;
  private final SecureRandom random = new SecureRandom();

  /** Oldest first. */
  private final Map<String, Session> byId = new LinkedHashMap<>();

  /** @param since {@link User#since}, which changes with the password */
  private record Session(String user, long since, String pageKey, long openedNanos) {
    boolean belongsTo(@Nullable User current) {
      return current != null && current.since() == since;
    }
  }

  Sessions(LongSupplier monotonicNanos) {
    this.monotonicNanos = monotonicNanos;
  }

  /** Returns the secret that identifies the new session. */
  synchronized String open(User user, String pageKey) {
    byId.values().removeIf(this::isExpired);
    var others = byId.entrySet().stream().filter(entry -> entry.getValue().user().equals(user.name()))
        .map(Map.Entry::getKey).toList();
    if (others.size() >= PER_USER_MAX) {
      byId.remove(others.getFirst());
    }
    var secret = new byte[ID_BYTES];
    random.nextBytes(secret);
    String id = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    byId.put(id, new Session(user.name(), user.since(), pageKey, monotonicNanos.getAsLong()));
    return id;
  }

  /** Returns the name of a session's user; empty if the session has ended, or was opened with another page key. */
  synchronized Optional<String> user(String id, Predicate<String> isPageKey, AuthState state) {
    return Optional.ofNullable(byId.get(id)).filter(session -> !isExpired(session))
        .filter(session -> isPageKey.test(session.pageKey()))
        .filter(session -> session.belongsTo(state.users().get(session.user())))
        .map(Session::user);
  }

  synchronized void close(String id) {
    byId.remove(id);
  }

  private boolean isExpired(Session session) {
    return monotonicNanos.getAsLong() - session.openedNanos() >= LIFETIME.toNanos();
  }
}

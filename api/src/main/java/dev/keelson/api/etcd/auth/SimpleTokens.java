package dev.keelson.api.etcd.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.time.WallTime;
import dev.keelson.store.auth.AuthState;
import dev.keelson.store.auth.User;
import dev.keelson.store.model.Bytes;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Tokens that expire when they are not used for a while ({@code --auth-token=simple}). Thread-safe.
 *
 * <p>In etcd they are random, and every member remembers each of them until it restarts. Here they contain the user's
 * name and are signed with a secret from the replicated state. So any member can verify them, also after a restart, and
 * creating one needs no log entry.
 */
final class SimpleTokens implements Tokens {
  private static final String MAC_ALGORITHM = "HmacSHA256";
  private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();
  private static final long SECOND_NANOS = 1_000_000_000L;

  /** The cache size at which expired tokens are evicted. It exceeds the expected number of active clients. */
  private static final int SEEN_MAX = 10_000;

  private final Duration idleTimeout;
  private final WallTime time;
  private final Map<String, Seen> seen = new ConcurrentHashMap<>();

  /** A verified token and the time of its last use. */
  private record Seen(Claims claims, Bytes secret, long lastNanos) {}

  /**
   * The content of a token.
   *
   * @param since {@link User#since}
   * @param revision the revision that the issuing member had applied
   */
  private record Claims(String user, long since, long revision, long issuedSeconds) {
    private static final int PARTS = 4;

    String text() {
      return ENCODER.encodeToString(user.getBytes(UTF_8)) + "." + since + "." + revision + "." + issuedSeconds;
    }

    /** Throws IllegalArgumentException if the text is malformed. */
    static Claims parse(String text) {
      String[] parts = text.split("\\.", -1);
      if (parts.length != PARTS) {
        throw new IllegalArgumentException("malformed token");
      }
      return new Claims(new String(Base64.getUrlDecoder().decode(parts[0]), UTF_8),
          Long.parseLong(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[3]));
    }
  }

  /** Each member tracks the idle time of a token separately. */
  SimpleTokens(Duration idleTimeout, WallTime time) {
    this.idleTimeout = idleTimeout;
    this.time = time;
  }

  @Override
  public String issue(AuthState state, User user) {
    var claims = new Claims(user.name(), user.since(), state.revision(), time.unixNanos() / SECOND_NANOS);
    return claims.text() + "." + sign(state.secret(), claims.text());
  }

  @Override
  public Verification verify(AuthState state, String token) {
    long now = time.unixNanos();
    Seen known = seen.get(token);
    if (known == null || !known.secret.equals(state.secret())) {
      return read(state, token, now);
    }
    if (now - known.lastNanos > idleTimeout.toNanos() || !isCurrent(state, known.claims)) {
      seen.remove(token);
      return new Verification.Invalid();
    }
    seen.put(token, new Seen(known.claims, known.secret, now));
    return new Verification.Known(known.claims.user);
  }

  private Verification read(AuthState state, String token, long now) {
    int dot = token.lastIndexOf('.');
    Claims claims;
    try {
      claims = Claims.parse(token.substring(0, Math.max(dot, 0)));
    } catch (IllegalArgumentException _) {
      return new Verification.Invalid();
    }
    if (claims.revision > state.revision()) {
      return new Verification.FromTheFuture();
    }
    boolean authentic = !state.secret().isEmpty() && MessageDigest.isEqual(
        sign(state.secret(), claims.text()).getBytes(UTF_8), token.substring(dot + 1).getBytes(UTF_8));
    if (!authentic || now - claims.issuedSeconds * SECOND_NANOS > idleTimeout.toNanos() || !isCurrent(state, claims)) {
      return new Verification.Invalid();
    }
    remember(token, new Seen(claims, state.secret(), now));
    return new Verification.Known(claims.user);
  }

  private void remember(String token, Seen use) {
    if (seen.size() >= SEEN_MAX) {
      seen.values().removeIf(other -> use.lastNanos - other.lastNanos > idleTimeout.toNanos());
    }
    if (seen.size() < SEEN_MAX) {
      seen.put(token, use);
    }
  }

  private static boolean isCurrent(AuthState state, Claims claims) {
    User user = state.users().get(claims.user);
    return user != null && user.since() == claims.since;
  }

  private static String sign(Bytes secret, String text) {
    try {
      var mac = Mac.getInstance(MAC_ALGORITHM);
      mac.init(new SecretKeySpec(secret.array(), MAC_ALGORITHM));
      return ENCODER.encodeToString(mac.doFinal(text.getBytes(UTF_8)));
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException(MAC_ALGORITHM + " is not available", missing);
    }
  }
}

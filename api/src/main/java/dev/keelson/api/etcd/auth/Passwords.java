package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.call.Readers;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** Hashes passwords with bcrypt, as etcd does. Thread-safe. Bcrypt is slow, so it runs on the thread "password". */
public final class Passwords implements AutoCloseable {
  private static final int SALT_BYTES = 16;
  private static final Pattern HASH = Pattern.compile("\\$2[aby]\\$(0[4-9]|[12]\\d|3[01])\\$[./A-Za-z0-9]{53}");

  /** Bcrypt ignores the rest of a longer password. */
  private static final int PASSWORD_BYTES_MAX = 72;

  /** The queue limit, about a minute of work. Further requests are rejected, since no client waits longer. */
  private static final int WAITING_MAX = 1_000;

  private static final CompletableFuture<Boolean> YES = CompletableFuture.completedFuture(true);

  private final int cost;
  private final SecureRandom random = new SecureRandom();
  private final Readers thread = new Readers("password", 1, WAITING_MAX);
  private final PasswordCache verified = new PasswordCache();

  /** Each increment of the bcrypt cost doubles the time. */
  Passwords(int cost) {
    this.cost = cost;
  }

  public CompletableFuture<String> hash(String password) {
    return submit(() -> {
      byte[] salt = new byte[SALT_BYTES];
      random.nextBytes(salt);
      return OpenBSDBCrypt.generate(bytes(password), salt, cost);
    });
  }

  /** Decodes a hash that a client has computed. Fails unless it is a bcrypt hash in base64. */
  static CompletableFuture<String> decodeHash(String base64) {
    String hash;
    try {
      hash = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      hash = "";
    }
    return HASH.matcher(hash).matches() ? CompletableFuture.completedFuture(hash)
        : CompletableFuture.failedFuture(Status.INVALID_ARGUMENT
            .withDescription("etcdserver: hashedPassword must be a bcrypt hash in base64").asRuntimeException());
  }

  /** Whether the password matches the hash. Completes at once for a cached password. */
  public CompletableFuture<Boolean> matches(String password, String hash) {
    byte[] cacheKey = PasswordCache.cacheKey(bytes(password), hash);
    if (verified.has(cacheKey)) {
      return YES;
    }
    return submit(() -> {
      // A new client often sends many requests at once, and the first one fills the cache for the rest.
      boolean matches = verified.has(cacheKey) || OpenBSDBCrypt.checkPassword(hash, bytes(password));
      if (matches) {
        verified.add(cacheKey);
      }
      return matches;
    });
  }

  private <T> CompletableFuture<T> submit(Supplier<T> work) {
    try {
      return CompletableFuture.supplyAsync(work, thread);
    } catch (StatusRuntimeException tooMany) {
      return CompletableFuture.failedFuture(tooMany);
    }
  }

  private static byte[] bytes(String password) {
    byte[] all = password.getBytes(StandardCharsets.UTF_8);
    return all.length <= PASSWORD_BYTES_MAX ? all : Arrays.copyOf(all, PASSWORD_BYTES_MAX);
  }

  @Override
  public void close() {
    thread.close();
  }
}

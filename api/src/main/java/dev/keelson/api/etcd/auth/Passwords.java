package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.call.Readers;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** Hashes passwords with bcrypt, as etcd does. Thread-safe. Bcrypt is slow, so it runs on the thread "password". */
public final class Passwords implements AutoCloseable {
  private static final int SALT_BYTES = 16;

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

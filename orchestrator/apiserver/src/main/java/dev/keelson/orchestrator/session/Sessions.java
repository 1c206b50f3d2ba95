package dev.keelson.orchestrator.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.authn.Credential;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.user.VerifiedCache;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Finds sessions. Each request reads the store, so a logout applies to all servers at once. While the store does not
 * respond, a session that this server has seen stays valid, because the console is needed most during an outage.
 * Thread-safe; each lookup of a known session runs on a thread of its own.
 */
final class Sessions {
  private final StoredLogins stored;
  private final Semaphore unknownLookups = new Semaphore(Limits.UNKNOWN_LOOKUPS_MAX);
  private final Semaphore knownLookups = new Semaphore(Limits.KNOWN_LOOKUPS_MAX);

  /** The running lookups, by session; true means that it has ended. Concurrent requests share one lookup. */
  private final Map<ByteBuffer, CompletableFuture<Boolean>> pending = new ConcurrentHashMap<>();

  /** The sessions that this server has seen. An empty value marks one that has ended. */
  private final VerifiedCache<Optional<Login>> seen = new VerifiedCache<>(Limits.TOTAL_MAX);

  Sessions(StoredLogins stored) {
    this.stored = stored;
  }

  Handle create(User user, Credential credential, String pageKey) {
    return stored.create(user, credential, pageKey);
  }

  Optional<Login> find(Handle handle) {
    var known = seen.find(key(handle));
    return known.isEmpty() ? findUnknown(handle)
        : known.get().filter(stored::isCurrent).filter(_ -> !hasEnded(handle));
  }

  void end(Handle handle) {
    if (stored.remove(handle).isPresent()) {
      seen.put(key(handle), Optional.empty());
    }
  }

  private Optional<Login> findUnknown(Handle handle) {
    acquire(unknownLookups);
    try {
      var found = stored.find(handle);
      found.ifPresent(_ -> seen.put(key(handle), found));
      return found;
    } finally {
      unknownLookups.release();
    }
  }

  private boolean hasEnded(Handle handle) {
    try {
      return pending.computeIfAbsent(key(handle), _ -> startLookup(handle)).get();
    } catch (ExecutionException outage) {
      return false;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Refusals.unavailable("the server is shutting down");
    }
  }

  /** Looks the session up on a new thread. A result that arrives after the timeout applies to the next request. */
  private CompletableFuture<Boolean> startLookup(Handle handle) {
    acquire(knownLookups);
    var result = new CompletableFuture<Boolean>();
    Threads.start("console-session", () -> {
      try {
        result.complete(lookUp(handle));
      } catch (RuntimeException outage) {
        result.completeExceptionally(outage);
      }
    });
    return result.completeOnTimeout(false, Limits.LOOKUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Removes the lookup from {@link #pending} before it completes, so that the client's next request reads again. */
  private boolean lookUp(Handle handle) {
    try {
      boolean ended = stored.find(handle).isEmpty();
      if (ended) {
        seen.put(key(handle), Optional.empty());
      }
      return ended;
    } finally {
      pending.remove(key(handle));
      knownLookups.release();
    }
  }

  private static void acquire(Semaphore lookups) {
    if (!lookups.tryAcquire()) {
      throw Refusals.tooManyRequests("too many requests, please try again later", 1);
    }
  }

  private static ByteBuffer key(Handle handle) {
    return VerifiedCache.key(handle.text().getBytes(UTF_8));
  }
}

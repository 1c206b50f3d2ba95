package dev.keelson.orchestrator.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.orchestrator.authn.Credential;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.user.VerifiedCache;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds sessions. Each request reads the store, so a logout applies to all servers at once. While the store does not
 * respond, a session that this server has seen stays valid, because the console is needed most during an outage.
 */
final class Sessions {
  private final StoredLogins stored;
  private final Semaphore unknownLookups = new Semaphore(Limits.UNKNOWN_LOOKUPS_MAX);

  /** An empty value is a session that has ended. */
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
    if (!unknownLookups.tryAcquire()) {
      throw Refusals.tooManyRequests("too many requests, please try again later", 1);
    }
    try {
      var found = stored.find(handle);
      found.ifPresent(_ -> seen.put(key(handle), found));
      return found;
    } finally {
      unknownLookups.release();
    }
  }

  /** A late response still counts for the next request. */
  private boolean hasEnded(Handle handle) {
    var lookup = new FutureTask<>(() -> {
      boolean ended = stored.find(handle).isEmpty();
      if (ended) {
        seen.put(key(handle), Optional.empty());
      }
      return ended;
    });
    Thread.ofVirtual().name("console-session").start(lookup);
    try {
      return lookup.get(Limits.STORE_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException outage) {
      return false;
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      throw Refusals.unavailable("the server is shutting down");
    }
  }

  private static ByteBuffer key(Handle handle) {
    return VerifiedCache.key(handle.text().getBytes(UTF_8));
  }
}

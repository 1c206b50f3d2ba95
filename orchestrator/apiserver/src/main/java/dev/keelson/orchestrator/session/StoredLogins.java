package dev.keelson.orchestrator.session;

import dev.keelson.orchestrator.authn.Credential;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.StoreScan;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.storage.Swap;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Optional;

/**
 * Sessions or tickets in the store, each encrypted with its client's secret, so that neither the store nor a backup
 * reveals a credential. They expire with their leases. Thread-safe.
 */
final class StoredLogins {
  private static final int RETRY_AFTER_SECONDS = 60;

  private final ObjectStore store;
  private final String plural;
  private final String prefix;
  private final Duration lifetime;
  private final InstantSource clock;
  private final SecureRandom random;

  StoredLogins(ObjectStore store, String plural, Duration lifetime, InstantSource clock, SecureRandom random) {
    this.store = store;
    this.plural = plural;
    this.prefix = "/registry/keelson/console/" + plural + "/";
    this.lifetime = lifetime;
    this.clock = clock;
    this.random = random;
  }

  Handle create(User user, Credential credential, String pageKey) {
    var handle = Handle.generate(user.name(), random);
    evictOldest(handle.owner());
    if (!user.isIn(Names.MASTERS) && store.count(prefix) >= Limits.TOTAL_MAX) {
      throw Refusals.tooManyRequests("the cluster has reached its limit of " + Limits.TOTAL_MAX + " console " + plural
          + ": try again when some have expired", RETRY_AFTER_SECONDS);
    }
    var login = new Login(user.name(), credential, pageKey, clock.instant().plus(lifetime));
    var _ = store.create(prefix + handle.key(), handle.secret().encrypt(login.encode()), lifetime.toSeconds());
    return handle;
  }

  private void evictOldest(String owner) {
    var own = new ArrayList<Stored>();
    StoreScan.forEach(store, prefix + owner + "/", own::add);
    own.stream().sorted(Comparator.comparingLong(Stored::revision).reversed()).skip(Limits.PER_USER_MAX - 1)
        .forEach(old -> store.delete(old.key(), old.revision()));
  }

  Optional<Login> find(Handle handle) {
    return store.get(prefix + handle.key()).object().flatMap(stored -> open(handle, stored));
  }

  /** Deletes and returns a login. Among concurrent callers on all servers, only one gets it. */
  Optional<Login> remove(Handle handle) {
    return store.get(prefix + handle.key()).object()
        .filter(stored -> store.delete(stored.key(), stored.revision()) instanceof Swap.Succeeded)
        .flatMap(stored -> open(handle, stored));
  }

  /** Checks the expiry itself, because a lease can outlast its TTL: each new leader restarts it. */
  boolean isCurrent(Login login) {
    return clock.instant().isBefore(login.expires());
  }

  private Optional<Login> open(Handle handle, Stored stored) {
    return handle.secret().decrypt(stored.value()).map(Login::decode).filter(this::isCurrent);
  }
}

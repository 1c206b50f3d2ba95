package dev.keelson.orchestrator.server;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.cache.WatchCache;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.history.read.HistoryHandlers;
import dev.keelson.orchestrator.server.background.Follower;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Keeps a server that was partitioned or paused from granting access with outdated roles and tokens. The caches are
 * trusted for only a second after a linearizable read has confirmed that they are current. Does nothing without
 * requests, or with an external store. Thread-safe; calls may block.
 */
final class AccessCaches {
  private static final long AGE_MILLIS_MAX = 1_000;
  private static final Wait ROLES_WAIT =
      Wait.atMost(Duration.ofSeconds(10)).backingOff(new Backoff(Duration.ofNanos(500_000), Duration.ofMillis(100)));

  private final ObjectStore store;
  private final ResourceCatalog catalog;
  private final List<Follower> roles;
  /** The caches of the objects that tokens depend on. Never awaited: they may be large, or impossible to decrypt. */
  private final List<WatchCache> tokens;
  private final InstantSource clock;
  private final AtomicBoolean renewing = new AtomicBoolean();
  /** The store's revision at the first confirmation after a gap. The token caches must reach it to be trusted. */
  private final AtomicLong caughtUpTo = new AtomicLong();
  private volatile long confirmedMillis;

  AccessCaches(ObjectStore store, ResourceCatalog catalog, List<Follower> roles, InstantSource clock) {
    this.store = store;
    this.catalog = catalog;
    this.roles = List.copyOf(roles);
    this.tokens = Stream.of("serviceaccounts", "secrets", "pods", "nodes")
        .flatMap(plural -> catalog.stored("", plural).stream()).map(served -> served.cache()).toList();
    this.clock = clock;
  }

  /** Whether the request needs a leader of the embedded store anyway. Other requests must work without one. */
  boolean needsCurrentCaches(ApiCall call) {
    if (store.isExternal()) {
      return false;
    }
    if (call.info().target().isEmpty()) {
      return call.info().path().startsWith(HistoryHandlers.PATH);
    }
    var target = call.target();
    boolean stored = catalog.registry().find(target.version(), target.resource())
        .filter(resource -> !resource.place().path().isEmpty() || resource.plural().equals("bindings")).isPresent();
    if (!stored || (target.subresource().equals("proxy") && target.resource().equals("nodes"))) {
      return false;
    }
    boolean unversioned = call.query().text("resourceVersion").isEmpty();
    return switch (call.info().verb()) {
      case "get" -> unversioned || !(target.subresource().isEmpty() || target.subresource().equals("status"));
      case "list" -> unversioned && call.query().text("continue").isEmpty();
      case "watch" -> unversioned;
      default -> true;
    };
  }

  boolean areCurrent() {
    return isYoungerThan(AGE_MILLIS_MAX) && tokens.stream().noneMatch(cache -> cache.isBehind(caughtUpTo.get()));
  }

  /** Waits for current RBAC caches; fails like a linearizable read. Renews early, so that steady load never waits. */
  void awaitRoles() {
    if (!isYoungerThan(AGE_MILLIS_MAX)) {
      confirm();
    } else if (!isYoungerThan(AGE_MILLIS_MAX / 2) && renewing.compareAndSet(false, true)) {
      Threads.start("confirm roles", this::renew);
    }
  }

  private boolean isYoungerThan(long millis) {
    long confirmed = confirmedMillis;
    long age = clock.millis() - confirmed;
    return age >= 0 && age < millis; // negative if the clock was set back
  }

  private void renew() {
    try {
      confirm();
    } catch (Refusal _) {
      // The confirmation expires, and then requests get the error themselves.
    } finally {
      renewing.set(false);
    }
  }

  private void confirm() {
    long requested = clock.millis();
    long revision = store.currentRevision();
    tokens.forEach(cache -> cache.requestProgress(revision));
    awaitApplied(revision);
    if (!isYoungerThan(AGE_MILLIS_MAX)) {
      caughtUpTo.accumulateAndGet(revision, Math::max);
    }
    confirmedMillis = requested;
  }

  /** Polls, because the store drops a request for progress while the watch is behind. */
  private void awaitApplied(long revision) {
    try {
      if (!ROLES_WAIT.until(() -> checkOrRequestProgress(revision))) {
        throw Refusals.tooManyRequests("this server's RBAC cache is behind the store; try again", 1);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw Refusals.timeout("Timeout: the request was canceled", 0);
    }
  }

  private boolean checkOrRequestProgress(long revision) {
    boolean applied = roles.stream().allMatch(follower -> follower.hasApplied(revision));
    if (!applied) {
      roles.forEach(follower -> follower.requestProgress(revision));
    }
    return applied;
  }
}

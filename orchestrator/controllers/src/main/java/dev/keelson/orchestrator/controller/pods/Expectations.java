package dev.keelson.orchestrator.controller.pods;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks writes to children that are not in the cache yet. Until they are, an owner must not count its children,
 * because it would create or delete too many.
 *
 * <p>They are compared with the cache on each call, so no event can be missed. An entry expires after five minutes, as
 * in Kubernetes, because a child that was created and deleted while the watch was interrupted is never seen.
 *
 * <p>Thread-safe. The reconciliation of an owner adds and queries its entries, and the informer's thread calls
 * {@link #observeChild}. An owner has at most the writes of one reconciliation pending.
 */
public final class Expectations {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Map<ObjectKey, Pending> byOwner = new ConcurrentHashMap<>();
  private final Lister<?> children;
  private final InstantSource clock;

  public Expectations(Lister<?> children, InstantSource clock) {
    this.children = children;
    this.clock = clock;
  }

  private enum Kind { CREATED, CHANGED, DELETED }

  private record Write(Kind kind, ObjectKey child, String uid, long version, Instant at) {
    boolean isFulfilled(Optional<? extends ApiObject> cached) {
      var same = cached.filter(object -> object.uid().equals(uid));
      return switch (kind) {
        case CREATED -> same.isPresent();
        case CHANGED -> same.map(object -> versionOf(object) >= version).orElse(true);
        case DELETED -> same.map(ApiObject::isDeleting).orElse(true);
      };
    }
  }

  /**
   * The expectations of one owner.
   *
   * @param open the pending writes, by the child's UID
   * @param seen uids from the informer since the last query, because the informer may be faster than the response to a
   *     create
   */
  private record Pending(Map<String, Write> open, Set<String> seen) {
    Pending() {
      this(new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet());
    }

    void add(Write write) {
      open.put(write.uid(), write);
      if (write.kind() == Kind.CREATED && seen.contains(write.uid())) {
        open.remove(write.uid());
      }
    }

    void markObserved(String uid) {
      seen.add(uid);
      open.computeIfPresent(uid, (_, write) -> write.kind() == Kind.CREATED ? null : write);
    }
  }

  public void expectCreation(ObjectKey owner, ApiObject child) {
    expect(owner, child, Kind.CREATED);
  }

  /** Expects the cache to reach this version of the child. */
  public void expectUpdate(ObjectKey owner, ApiObject child) {
    expect(owner, child, Kind.CHANGED);
  }

  /** Expects the cache to show the child as terminating or gone. */
  public void expectDeletion(ObjectKey owner, ApiObject child) {
    expect(owner, child, Kind.DELETED);
  }

  private void expect(ObjectKey owner, ApiObject child, Kind kind) {
    pending(owner).add(new Write(kind, ObjectKey.of(child), child.uid(), versionOf(child), clock.instant()));
  }

  /** Fulfils an expected creation, even if the child is deleted later. Call it for each added or changed child. */
  public void observeChild(ObjectKey owner, ApiObject child) {
    var pending = byOwner.get(owner);
    if (pending != null) {
      pending.markObserved(child.uid());
    }
  }

  /** Whether the cache shows all of the owner's writes. Called at the start of each pass. */
  public boolean areMet(ObjectKey owner) {
    var pending = pending(owner);
    pending.seen().clear();
    var tooOld = clock.instant().minus(TIMEOUT);
    pending.open().values().removeIf(write ->
        write.at().isBefore(tooOld) || write.isFulfilled(children.get(write.child())));
    return pending.open().isEmpty();
  }

  /** Returns the time until all unmet expectations expire. */
  public Duration timeLeft(ObjectKey owner) {
    return pending(owner).open().values().stream()
        .map(write -> Duration.between(clock.instant(), write.at().plus(TIMEOUT)))
        .filter(Duration::isPositive)
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  private Pending pending(ObjectKey owner) {
    return byOwner.computeIfAbsent(owner, _ -> new Pending());
  }

  public void forget(ObjectKey owner) {
    byOwner.remove(owner);
  }

  /** Returns the resourceVersion as a number, which may be compared (KEP-5504). */
  private static long versionOf(ApiObject object) {
    var text = object.metadata().resourceVersion();
    return text.isEmpty() ? 0 : Long.parseLong(text);
  }
}

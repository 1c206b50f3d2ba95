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
 * Creations and deletions that are not in the cache yet. An owner must not count its children until they are, because
 * it would create or delete too many.
 *
 * <p>They are compared with the cache on each call, so no event can be missed. An entry expires after five minutes, as
 * in Kubernetes, because a child that was created and deleted while the watch was interrupted is never seen.
 *
 * <p>Only the worker of an owner's key adds and queries entries; the informer's thread calls {@link #seen}. For each
 * owner, it contains no more than one reconciliation may create or delete.
 */
public final class Expectations {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Map<ObjectKey, Book> books = new ConcurrentHashMap<>();
  private final Lister<?> children;
  private final InstantSource clock;

  public Expectations(Lister<?> children, InstantSource clock) {
    this.children = children;
    this.clock = clock;
  }

  private enum Kind { CREATED, CHANGED, DELETED }

  private record Order(Kind kind, ObjectKey child, String uid, long version, Instant at) {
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
   * @param open by the child's uid
   * @param seen uids from the informer since the last query, because the informer may be faster than the response to a
   *     create
   */
  private record Book(Map<String, Order> open, Set<String> seen) {
    Book() {
      this(new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet());
    }

    void add(Order order) {
      open.put(order.uid(), order);
      if (order.kind() == Kind.CREATED && seen.contains(order.uid())) {
        open.remove(order.uid());
      }
    }

    void see(String uid) {
      seen.add(uid);
      open.computeIfPresent(uid, (_, order) -> order.kind() == Kind.CREATED ? null : order);
    }
  }

  /** The child was created; it is awaited in the cache. */
  public void created(ObjectKey owner, ApiObject child) {
    order(owner, child, Kind.CREATED);
  }

  /** The child was changed and got this version; it is awaited in the cache. */
  public void changed(ObjectKey owner, ApiObject child) {
    order(owner, child, Kind.CHANGED);
  }

  /** The child was deleted; it is awaited that the cache shows it ending, or not at all. */
  public void deleted(ObjectKey owner, ApiObject child) {
    order(owner, child, Kind.DELETED);
  }

  private void order(ObjectKey owner, ApiObject child, Kind kind) {
    book(owner).add(new Order(kind, ObjectKey.of(child), child.uid(), versionOf(child), clock.instant()));
  }

  /**
   * Must be called for each added or changed child: a child that was seen once is no longer expected, even if it has
   * been deleted.
   */
  public void seen(ObjectKey owner, ApiObject child) {
    var book = books.get(owner);
    if (book != null) {
      book.see(child.uid());
    }
  }

  /** Whether the cache shows all that the owner has ordered. Asked at the beginning of each pass. */
  public boolean areMet(ObjectKey owner) {
    var book = book(owner);
    book.seen().clear();
    var tooOld = clock.instant().minus(PATIENCE);
    book.open().values().removeIf(order ->
        order.at().isBefore(tooOld) || order.isFulfilled(children.get(order.child())));
    return book.open().isEmpty();
  }

  /** How long an unmet expectation will be kept. */
  public Duration timeLeft(ObjectKey owner) {
    return book(owner).open().values().stream()
        .map(order -> Duration.between(clock.instant(), order.at().plus(PATIENCE)))
        .filter(Duration::isPositive)
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  private Book book(ObjectKey owner) {
    return books.computeIfAbsent(owner, _ -> new Book());
  }

  /** The owner is gone. */
  public void forget(ObjectKey owner) {
    books.remove(owner);
  }

  /** Versions that the API server gives can be compared. */
  private static long versionOf(ApiObject object) {
    var text = object.metadata().resourceVersion();
    return text.isEmpty() ? 0 : Long.parseLong(text);
  }
}

package dev.keelson.agent.offline;

import dev.keelson.orchestrator.client.ChangeEvent;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Decides whether reads go to the API or to an {@link OfflineView}, and moves informers from one to the other. It is
 * undecided at first, then possibly offline, and online for the rest of the process. Thread-safe.
 */
final class OfflineSwitch {
  private static final String VERSION_PREFIX = "saved-";

  private final CompletableFuture<Void> upToDate = new CompletableFuture<>();

  /** The informers that hold saved objects. */
  private final Set<Reader> staleReaders = new HashSet<>();
  private Optional<OfflineView> view = Optional.empty();
  private boolean decided;
  private long podChanges;

  private record Reader(ResourceType type, Selection selection) {}

  /** Returns false if it is too late, because the API has responded. */
  synchronized boolean goOffline(OfflineView offline) {
    if (decided) {
      return false;
    }
    view = Optional.of(offline);
    decided = true;
    notifyAll();
    return true;
  }

  /** Has no effect once it is offline. */
  synchronized void stayOnline() {
    if (!decided) {
      goOnline();
    }
  }

  synchronized void goOnline() {
    view = Optional.empty();
    decided = true;
    notifyAll();
    completeIfCurrent();
  }

  synchronized boolean isOnline() {
    return decided && view.isEmpty();
  }

  /** Returns the view while the node is offline. */
  synchronized Optional<OfflineView> view() {
    return view;
  }

  /** Completes when it is online, and no informer holds saved objects. */
  CompletableFuture<Void> upToDate() {
    return upToDate;
  }

  synchronized void podsChanged() {
    podChanges++;
    notifyAll();
  }

  /**
   * Returns the saved list for an informer, or empty if the informer has to query the API. Waits for the decision,
   * because a request to a dead server would hold the informer for longer.
   */
  Optional<ListResult> list(ResourceType type, Selection selection) {
    Optional<OfflineView> source;
    String version;
    synchronized (this) {
      await(() -> decided);
      source = view;
      version = version(type);
      if (source.isPresent()) {
        staleReaders.add(new Reader(type, selection));
      }
    }
    return source.map(offline -> new ListResult(offline.list(type, selection), version));
  }

  private String version(ResourceType type) {
    return VERSION_PREFIX + (OfflineView.followsPods(type) ? podChanges : 0);
  }

  /** Returns the watch that follows a saved list, or empty if the informer has delivered a list from the API. */
  synchronized Optional<ChangeStream> watch(ResourceType type, Selection selection, String version) {
    if (version.startsWith(VERSION_PREFIX)) {
      return Optional.of(new ExpiringWatch(() -> view.isEmpty() || !version.equals(version(type))));
    }
    staleReaders.remove(new Reader(type, selection));
    completeIfCurrent();
    return Optional.empty();
  }

  private void completeIfCurrent() {
    if (isOnline() && staleReaders.isEmpty()) {
      upToDate.complete(null);
    }
  }

  /** The caller holds the lock. */
  private void await(BooleanSupplier condition) {
    try {
      while (!condition.getAsBoolean()) {
        wait();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new Unreachable("interrupted", interrupted);
    }
  }

  /** A watch without events. It expires instead, so that its informer lists again and reports the differences. */
  private final class ExpiringWatch implements ChangeStream {
    private final BooleanSupplier outdated;
    /** Guarded by the enclosing {@link OfflineSwitch}. */
    private boolean closed;

    ExpiringWatch(BooleanSupplier outdated) {
      this.outdated = outdated;
    }

    @Override
    public Optional<ChangeEvent> next() {
      synchronized (OfflineSwitch.this) {
        await(() -> closed || outdated.getAsBoolean());
        if (closed) {
          return Optional.empty();
        }
      }
      throw new Refusal(Reason.EXPIRED, "the saved list is outdated");
    }

    @Override
    public void close() {
      synchronized (OfflineSwitch.this) {
        closed = true;
        OfflineSwitch.this.notifyAll();
      }
    }
  }
}

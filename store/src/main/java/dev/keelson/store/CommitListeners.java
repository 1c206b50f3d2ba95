package dev.keelson.store;

import dev.keelson.store.auth.AuthState;
import dev.keelson.store.model.Commit;
import dev.keelson.store.v2.TreeChange;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes the store's notifications on to several listeners, in order. Thread-safe. */
public final class CommitListeners implements CommitListener {
  private final List<CommitListener> listeners = new CopyOnWriteArrayList<>();

  /** Adds a listener, before entries are applied. Listeners need the open store, so they cannot be passed to it. */
  public void add(CommitListener listener) {
    listeners.add(listener);
  }

  @Override
  public void committed(List<Commit> commits) {
    listeners.forEach(listener -> listener.committed(commits));
  }

  @Override
  public void replaced(long revision, long compactedTo) {
    listeners.forEach(listener -> listener.replaced(revision, compactedTo));
  }

  @Override
  public void compacted(long revision) {
    listeners.forEach(listener -> listener.compacted(revision));
  }

  @Override
  public void leaseGranted(long id, long ttlSeconds) {
    listeners.forEach(listener -> listener.leaseGranted(id, ttlSeconds));
  }

  @Override
  public void leaseRevoked(long id) {
    listeners.forEach(listener -> listener.leaseRevoked(id));
  }

  @Override
  public void authChanged(AuthState now) {
    listeners.forEach(listener -> listener.authChanged(now));
  }

  @Override
  public void membersChanged() {
    listeners.forEach(CommitListener::membersChanged);
  }

  @Override
  public void formatRaised() {
    listeners.forEach(CommitListener::formatRaised);
  }

  @Override
  public void treeChanged(List<TreeChange> changes, OptionalLong firstExpiration) {
    listeners.forEach(listener -> listener.treeChanged(changes, firstExpiration));
  }
}

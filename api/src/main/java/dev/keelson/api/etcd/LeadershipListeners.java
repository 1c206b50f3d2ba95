package dev.keelson.api.etcd;

import dev.keelson.raft.LeadershipListener;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes leadership changes to several listeners in order, on the notifying thread. Thread-safe. */
final class LeadershipListeners implements LeadershipListener {
  private final List<LeadershipListener> listeners = new CopyOnWriteArrayList<>();

  /** Must be called before the replica starts. */
  void add(LeadershipListener listener) {
    listeners.add(listener);
  }

  @Override
  public void elected(long term) {
    listeners.forEach(listener -> listener.elected(term));
  }

  @Override
  public void leadershipLost() {
    listeners.forEach(LeadershipListener::leadershipLost);
  }

  @Override
  public void leaderChanged(long leaderId) {
    listeners.forEach(listener -> listener.leaderChanged(leaderId));
  }

  @Override
  public void removedFromCluster() {
    listeners.forEach(LeadershipListener::removedFromCluster);
  }
}

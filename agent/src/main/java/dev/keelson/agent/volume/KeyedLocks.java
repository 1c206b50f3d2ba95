package dev.keelson.agent.volume;

import java.io.Closeable;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** One lock for each key; a key takes memory only while it is held. Not reentrant. Thread-safe. */
public final class KeyedLocks<K> {
  private final Set<K> held = new HashSet<>();

  public void lock(K key) throws InterruptedException {
    var _ = lockAll(Set.of(key));
  }

  /** Takes all locks at once, so that a waiting caller blocks no other. Closing the result releases them. */
  public synchronized Closeable lockAll(Set<K> keys) throws InterruptedException {
    while (!Collections.disjoint(held, keys)) {
      wait();
    }
    held.addAll(keys);
    return () -> unlockAll(keys);
  }

  synchronized boolean tryLock(K key) {
    return held.add(key);
  }

  public void unlock(K key) {
    unlockAll(Set.of(key));
  }

  private synchronized void unlockAll(Set<K> keys) {
    held.removeAll(keys);
    notifyAll();
  }
}

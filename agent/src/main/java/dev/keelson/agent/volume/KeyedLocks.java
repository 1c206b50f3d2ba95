package dev.keelson.agent.volume;

import java.util.HashSet;
import java.util.Set;

/** One lock for each key; a key takes memory only while it is held. Not reentrant. Any thread. */
public final class KeyedLocks<K> {
  private final Set<K> held = new HashSet<>();

  public synchronized void lock(K key) throws InterruptedException {
    while (!held.add(key)) {
      wait();
    }
  }

  synchronized boolean tryLock(K key) {
    return held.add(key);
  }

  public synchronized void unlock(K key) {
    held.remove(key);
    notifyAll();
  }
}

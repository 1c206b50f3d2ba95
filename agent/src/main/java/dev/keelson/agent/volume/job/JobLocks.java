package dev.keelson.agent.volume.job;

import java.io.Closeable;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** Named locks that are taken all at once, so that a waiting job blocks no other. */
final class JobLocks {
  private final Set<String> taken = new HashSet<>();

  synchronized Closeable take(Set<String> names) throws InterruptedException {
    while (!Collections.disjoint(taken, names)) {
      wait();
    }
    taken.addAll(names);
    return () -> release(names);
  }

  private synchronized void release(Set<String> names) {
    taken.removeAll(names);
    notifyAll();
  }
}

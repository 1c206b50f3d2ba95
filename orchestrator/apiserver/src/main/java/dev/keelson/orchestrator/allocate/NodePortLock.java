package dev.keelson.orchestrator.allocate;

import java.util.concurrent.locks.ReentrantLock;

/** A fair lock that serializes this server's changes of the node port record, which would otherwise conflict. */
final class NodePortLock {
  private final ReentrantLock lock = new ReentrantLock(true);

  void exclusively(Runnable change) {
    lock.lock();
    try {
      change.run();
    } finally {
      lock.unlock();
    }
  }
}

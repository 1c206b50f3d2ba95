package dev.keelson.orchestrator.allocate;

import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets one request of this server at a time change the object of node ports, because concurrent ones would only cause
 * conflicts. The lock is fair, so no request waits forever.
 */
final class RangeGate {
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

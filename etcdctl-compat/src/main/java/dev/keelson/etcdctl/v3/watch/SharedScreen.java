package dev.keelson.etcdctl.v3.watch;

import java.util.concurrent.locks.ReentrantLock;

/** Lets one watch at a time print, so that their output is not mixed. Thread-safe. */
final class SharedScreen {
  private final ReentrantLock lock = new ReentrantLock();

  /** Output that must not be interleaved with other output. */
  interface Saying {
    void say() throws InterruptedException;
  }

  void print(Saying saying) throws InterruptedException {
    lock.lock();
    try {
      saying.say();
    } finally {
      lock.unlock();
    }
  }
}

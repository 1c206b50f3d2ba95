package dev.keelson.etcdctl.v3.watch;

import java.util.concurrent.locks.ReentrantLock;

/** Lets one watch at a time print, so that their output is not mixed. */
final class SharedScreen {
  private final ReentrantLock lock = new ReentrantLock();

  /** What is printed in one go. */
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

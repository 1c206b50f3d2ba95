package dev.keelson.etcdctl.v3.watch;

import java.util.concurrent.locks.ReentrantLock;

/** Lets one watch at a time print, so that their output is not mixed. Thread-safe. */
final class OutputLock {
  private final ReentrantLock lock = new ReentrantLock();

  /** Output that must not be interleaved with other output. */
  interface Printing {
    void run() throws InterruptedException;
  }

  void print(Printing printing) throws InterruptedException {
    lock.lock();
    try {
      printing.run();
    } finally {
      lock.unlock();
    }
  }
}

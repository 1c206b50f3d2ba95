package dev.keelson.etcdctl.http2;

import dev.keelson.etcdctl.time.Deadline;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The flow control windows of the connection and of each stream (RFC 9113 §6.9). The reader increases them; senders
 * wait here until they are large enough. Thread-safe.
 */
final class SendWindows {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Map<Integer, Long> streams = new HashMap<>();
  private long connection = Http2Limits.WINDOW_BYTES_INITIAL;
  private long initial = Http2Limits.WINDOW_BYTES_INITIAL;

  void open(int stream) {
    lock.lock();
    try {
      streams.put(stream, initial);
    } finally {
      lock.unlock();
    }
  }

  /** Removes the stream's window and wakes its sender, which finds the cause in the mailbox. */
  void close(int stream) {
    lock.lock();
    try {
      streams.remove(stream);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits for the window, and returns how many bytes may be sent: 0 if the stream has ended or on timeout. */
  int take(int stream, int wanted, Deadline deadline) throws InterruptedException {
    lock.lock();
    try {
      while (true) {
        var window = streams.get(stream);
        if (window == null) {
          return 0;
        }
        var granted = (int) Math.min(Math.min(window, connection), Math.min(wanted, Http2Limits.FRAME_BYTES_MAX));
        if (granted > 0) {
          streams.put(stream, window - granted);
          connection -= granted;
          return granted;
        }
        if (!changed.await(deadline.nanosLeft(), TimeUnit.NANOSECONDS)) {
          return 0;
        }
      }
    } finally {
      lock.unlock();
    }
  }

  void grantConnection(int bytes) throws Http2Exception {
    lock.lock();
    try {
      connection = checked(connection + bytes);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  void grantStream(int stream, int bytes) throws Http2Exception {
    lock.lock();
    try {
      var window = streams.get(stream);
      if (window != null) {
        streams.put(stream, checked(window + bytes));
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Applies a new initial window size to open streams too, which may make windows negative (RFC 9113 §6.9.2). */
  void resize(long newInitial) {
    lock.lock();
    try {
      var difference = newInitial - initial;
      initial = newInitial;
      streams.replaceAll((_, window) -> window + difference);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private static long checked(long window) throws Http2Exception {
    if (window > Integer.MAX_VALUE) {
      throw new Http2Exception(ErrorCode.FLOW_CONTROL_ERROR, "a flow-control window exceeds 2^31-1 bytes");
    }
    return window;
  }
}

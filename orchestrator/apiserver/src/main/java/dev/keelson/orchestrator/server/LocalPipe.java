package dev.keelson.orchestrator.server;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Passes a response body from the handler's thread to one reading thread. The writer gets a callback when a chunk is
 * read, and must itself limit how far it writes ahead. One lock guards the shared state.
 */
final class LocalPipe extends InputStream implements LocalCall.Sink {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Queue<Chunk> chunks = new ArrayDeque<>();
  private final List<Runnable> runOnDisconnect = new ArrayList<>();
  private ByteBuffer current = ByteBuffer.allocate(0);
  private boolean ended;
  private boolean disconnected;

  private record Chunk(ByteBuffer bytes, Runnable taken) {}

  @Override
  public void write(byte[] bytes, Runnable sent) {
    lock.lock();
    try {
      if (!disconnected) {
        chunks.add(new Chunk(ByteBuffer.wrap(bytes), sent));
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void end() {
    lock.lock();
    try {
      ended = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void abort() {
    close();
  }

  @Override
  public void onDisconnect(Runnable action) {
    lock.lock();
    try {
      if (!disconnected) {
        runOnDisconnect.add(action);
        return;
      }
    } finally {
      lock.unlock();
    }
    action.run();
  }

  @Override
  public int read() {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] target, int offset, int length) {
    if (!current.hasRemaining() && !next()) {
      return -1;
    }
    int count = Math.min(length, current.remaining());
    current.get(target, offset, count);
    return count;
  }

  /** Waits for a non-empty chunk. Returns false at the end of the stream. */
  private boolean next() {
    Chunk chunk;
    lock.lock();
    try {
      while (chunks.isEmpty() && !ended && !disconnected) {
        changed.awaitUninterruptibly();
      }
      chunk = disconnected ? null : chunks.poll();
    } finally {
      lock.unlock();
    }
    if (chunk == null) {
      return false;
    }
    current = chunk.bytes();
    chunk.taken().run();
    return current.hasRemaining() || next();
  }

  @Override
  public void close() {
    List<Runnable> actions;
    lock.lock();
    try {
      disconnected = true;
      chunks.clear();
      actions = List.copyOf(runOnDisconnect);
      runOnDisconnect.clear();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    actions.forEach(Runnable::run);
  }
}

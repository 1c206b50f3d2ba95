package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ChangeEvent;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.ResourceType;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Holds back the news of some resources until they are let through. */
final class Watches {
  private static final long LONG_SECONDS = 60;

  private final Set<ResourceType> held;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Set<ResourceType> open = new HashSet<>();
  private boolean released;

  Watches(Set<ResourceType> held) {
    this.held = Set.copyOf(held);
  }

  /** Lets the news of a resource through until it is up to date; then they are held back again. */
  void letThrough(ResourceType type, BooleanSupplier upToDate) throws InterruptedException {
    lock.lock();
    try {
      open.add(type);
      changed.signalAll();
      while (!upToDate.getAsBoolean()) {
        assertTrue(changed.await(LONG_SECONDS, TimeUnit.SECONDS), () -> "news of " + type + " do not come");
      }
      open.remove(type);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Nothing is held back any more. An object that came and went leaves an informer up to date without its news, which
   * {@link #letThrough} would therefore never let through.
   */
  void release() {
    lock.lock();
    try {
      released = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  ChangeStream hold(ResourceType type, ChangeStream stream) {
    return held.contains(type) ? new Held(type, stream) : stream;
  }

  private void await(ResourceType type) {
    lock.lock();
    try {
      while (!released && !open.contains(type)) {
        changed.await();
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  /** Who asks for the next has digested the last. */
  private void digested() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private final class Held implements ChangeStream {
    private final ResourceType type;
    private final ChangeStream stream;

    Held(ResourceType type, ChangeStream stream) {
      this.type = type;
      this.stream = stream;
    }

    @Override
    public Optional<ChangeEvent> next() {
      digested();
      var event = stream.next();
      await(type);
      return event;
    }

    @Override
    public void close() {
      stream.close();
    }
  }
}

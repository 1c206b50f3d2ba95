package dev.keelson.orchestrator.storm;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ChangeEvent;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.object.Metadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Holds back the events for informers, until the test's thread delivers those of one resource and waits for that. */
final class Watches {
  private static final long LONG_SECONDS = 60;

  private final SimulatedApi api;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition progressed = lock.newCondition();
  private final Map<ResourceType, Feed> feeds = new ConcurrentSkipListMap<>(comparing(ResourceType::toString));

  /** Guarded by the lock. */
  private final class Feed {
    final Condition released = lock.newCondition();
    long allowed;
    long digested;
    boolean waiting;
  }

  Watches(SimulatedApi api) {
    this.api = api;
  }

  /** Those that informers follow, in the order of their names. */
  List<ResourceType> types() {
    return List.copyOf(feeds.keySet());
  }

  /** Returns when the informer of this resource, if there is one, has notified its listeners of all changes so far. */
  void deliver(ResourceType type) throws InterruptedException {
    long last = api.lastChange(type);
    lock.lock();
    try {
      var feed = feeds.get(type);
      if (feed != null && last > feed.digested) {
        feed.allowed = last;
        feed.released.signalAll();
        await(type, () -> feed.digested >= last);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns when each informer that has listed also watches. */
  void awaitWatching() throws InterruptedException {
    lock.lock();
    try {
      for (var each : feeds.entrySet()) {
        await(each.getKey(), () -> each.getValue().waiting);
      }
    } finally {
      lock.unlock();
    }
  }

  /** An informer begins there. */
  void listed(ResourceType type, String version) {
    var feed = new Feed();
    feed.digested = Long.parseLong(version);
    feeds.put(type, feed);
  }

  ChangeStream hold(ResourceType type, ChangeStream stream) {
    return new Held(type, requireNonNull(feeds.get(type)), stream);
  }

  private void await(ResourceType type, BooleanSupplier done) throws InterruptedException {
    while (!done.getAsBoolean()) {
      assertTrue(progressed.await(LONG_SECONDS, TimeUnit.SECONDS), () -> "the informer of " + type + " is stuck");
    }
  }

  private final class Held implements ChangeStream {
    private final ResourceType type;
    private final Feed feed;
    private final ChangeStream stream;
    private final Thread informer = Thread.currentThread();
    private long returned;

    Held(ResourceType type, Feed feed, ChangeStream stream) {
      this.type = type;
      this.feed = feed;
      this.stream = stream;
    }

    @Override
    public Optional<ChangeEvent> next() {
      reportDigested(); // who asks for the next event is done with the last
      var event = stream.next();
      event.ifPresent(change -> awaitRelease(Long.parseLong(Metadata.resourceVersion(change.object()))));
      return event;
    }

    private void reportDigested() {
      lock.lock();
      try {
        feed.digested = Math.max(feed.digested, returned);
        feed.waiting = true;
        progressed.signalAll();
      } finally {
        lock.unlock();
      }
    }

    private void awaitRelease(long revision) {
      lock.lock();
      try {
        while (feed.allowed < revision) {
          feed.released.await();
        }
        returned = revision;
      } catch (InterruptedException ending) {
        Thread.currentThread().interrupt();
      } finally {
        lock.unlock();
      }
    }

    /** By the informer's own thread when it is about to watch again, by another when the informer is closed. */
    @Override
    public void close() {
      if (!Thread.currentThread().equals(informer)) {
        feeds.remove(type, feed);
      }
      stream.close();
    }
  }
}

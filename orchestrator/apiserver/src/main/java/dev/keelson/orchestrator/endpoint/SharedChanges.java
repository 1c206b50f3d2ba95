package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cache.Change;
import dev.keelson.orchestrator.cache.Watch;
import dev.keelson.orchestrator.cache.WatchItem;
import dev.keelson.orchestrator.cache.WatchItem.Bookmark;
import dev.keelson.orchestrator.client.ChangeEvent;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;

/**
 * A watch for a client in this process, which gets the cache's own frozen trees. The client's thread reads the cache,
 * and the request's thread only waits for the end.
 */
final class SharedChanges implements ChangeStream {
  private final Watch watch;
  private final Function<Bookmark, ObjectNode> bookmarks;
  private final Queue<WatchItem> batch = new ArrayDeque<>(1);
  private final CountDownLatch closed = new CountDownLatch(1);

  SharedChanges(Watch watch, Function<Bookmark, ObjectNode> bookmarks) {
    this.watch = watch;
    this.bookmarks = bookmarks;
  }

  @Override
  public Optional<ChangeEvent> next() {
    if (batch.isEmpty()) {
      read();
    }
    return closed.getCount() == 0 ? Optional.empty() : Optional.ofNullable(batch.poll()).map(this::event);
  }

  private void read() {
    try {
      batch.addAll(watch.next());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      if (batch.isEmpty()) {
        close(); // the request ends with the watch, however that ends
      }
    }
  }

  private ChangeEvent event(WatchItem item) {
    return switch (item) {
      case Change change -> new ChangeEvent(type(change), change.object().shared());
      case Bookmark mark -> new ChangeEvent(ChangeEvent.Type.BOOKMARK, FrozenTrees.freeze(bookmarks.apply(mark)));
    };
  }

  private static ChangeEvent.Type type(Change change) {
    return switch (change.type()) {
      case ADDED -> ChangeEvent.Type.ADDED;
      case MODIFIED -> ChangeEvent.Type.MODIFIED;
      case DELETED -> ChangeEvent.Type.DELETED;
    };
  }

  void awaitClosed() throws InterruptedException {
    closed.await();
  }

  @Override
  public void close() {
    closed.countDown();
    watch.close();
  }
}

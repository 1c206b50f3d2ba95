package dev.keelson.api.etcd.v2.keys;

import dev.keelson.api.etcd.tree.TreeService;
import dev.keelson.base.GoJson;
import dev.keelson.serving.http.ResponseStream;
import dev.keelson.store.v2.TreeCursor;
import dev.keelson.store.v2.TreePart;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Streams a directory that is too large for memory, reading a chunk when the previous one has been sent. Reader threads
 * use the cursor under this object's lock, as does the connection's thread, which closes it on disconnect.
 */
final class KeysListing {
  /** Large enough to amortize a thread hop, but small relative to a connection's outbox. */
  private static final int CHUNK_BYTES = 64 << 10;

  private final TreeService treeService;
  private final TreeCursor cursor;
  private final ResponseStream stream;
  private final GoJson json = new GoJson();

  /** One entry per open directory: whether a child has been written. */
  private final Deque<Boolean> populated = new ArrayDeque<>();

  private boolean closed;

  KeysListing(TreeService treeService, TreeCursor cursor, ResponseStream stream) {
    this.treeService = treeService;
    this.cursor = cursor;
    this.stream = stream;
    json.openObject().name("action").text("get").name("node");
  }

  void start() {
    stream.onDisconnect(this::close);
    sendNext();
  }

  private void sendNext() {
    var _ = treeService.read(this::nextChunk).whenComplete((chunk, failure) -> {
      if (failure != null) {
        close();
        stream.end();
      } else {
        chunk.ifPresentOrElse(bytes -> stream.write(bytes, this::sendNext), stream::end);
      }
    });
  }

  /** Returns empty when everything has been sent, or the client has disconnected. */
  private synchronized Optional<byte[]> nextChunk() {
    while (!closed && json.size() < CHUNK_BYTES) {
      cursor.next().ifPresentOrElse(this::write, this::close);
    }
    return json.size() == 0 ? Optional.empty() : Optional.of(json.take());
  }

  private void write(TreePart part) {
    switch (part) {
      case TreePart.DirectoryStart(var node) -> {
        beforeChild();
        TreeJson.head(json, node);
        populated.push(false);
      }
      case TreePart.Leaf(var node) -> {
        beforeChild();
        TreeJson.node(json, node);
      }
      case TreePart.DirectoryEnd(var node) -> {
        if (populated.pop()) {
          json.closeArray();
        }
        TreeJson.tail(json, node);
        if (populated.isEmpty()) {
          json.closeObject().endLine();
        }
      }
    }
  }

  private void beforeChild() {
    if (!populated.isEmpty() && !populated.getFirst()) {
      json.name("nodes").openArray();
      populated.pop();
      populated.push(true);
    }
  }

  private synchronized void close() {
    if (!closed) {
      closed = true;
      cursor.close();
    }
  }
}

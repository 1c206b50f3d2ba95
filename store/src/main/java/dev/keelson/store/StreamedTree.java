package dev.keelson.store;

import dev.keelson.store.v2.TreeCursor;
import dev.keelson.store.v2.TreePart;
import dev.keelson.store.v2.TreeReply;
import java.util.Optional;

/** Streams a listing of the v2 tree, and holds its image until it is closed. One thread at a time uses it. */
final class StreamedTree implements TreeCursor {
  private final StateImage image;
  private final TreeCursor parts;
  private boolean closed;

  private StreamedTree(StateImage image, TreeCursor parts) {
    this.image = image;
    this.parts = parts;
  }

  /** The caller must hold a reference to {@code image}, from which {@code parts} are read. */
  static TreeReply start(StateImage image, TreeCursor parts) {
    if (!image.retain()) {
      throw new IllegalStateException("the snapshot of the v2 tree is closed");
    }
    return new TreeReply.Listed(image.tree().index(), new StreamedTree(image, parts));
  }

  @Override
  public Optional<TreePart> next() {
    if (closed) {
      throw new IllegalStateException("the cursor is closed");
    }
    return parts.next();
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      parts.close();
      image.release();
    }
  }
}

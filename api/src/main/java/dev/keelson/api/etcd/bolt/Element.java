package dev.keelson.api.etcd.bolt;

import dev.keelson.store.model.Bytes;
import java.nio.ByteBuffer;

/** One entry of a page. */
sealed interface Element {
  Bytes key();

  Bytes value();

  /** Writes the element's header. {@code distance} is the offset from the header to the key. */
  void writeHead(ByteBuffer page, int distance);

  default int size() {
    return Pages.ELEMENT_BYTES + key().size() + value().size();
  }

  /** A leaf element: a row or a nested bucket. */
  record Row(Bytes key, Bytes value, boolean bucket) implements Element {
    @Override
    public void writeHead(ByteBuffer page, int distance) {
      page.putInt(bucket ? 1 : 0).putInt(distance).putInt(key.size()).putInt(value.size());
    }
  }

  /** A branch element: a child page and its first key. */
  record Child(Bytes key, long page) implements Element {
    @Override
    public Bytes value() {
      return Bytes.EMPTY;
    }

    @Override
    public void writeHead(ByteBuffer target, int distance) {
      target.putInt(distance).putInt(key.size()).putLong(page);
    }
  }
}

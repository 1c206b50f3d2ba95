package dev.keelson.api.etcd.bolt;

import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.List;

/** Writes a bbolt database on the caller's thread. Buckets and their rows must be added in ascending order. */
public final class BoltWriter {
  private final Pages pages;
  private final TreeLevel buckets;

  /** Writes to an empty file, which the caller closes. */
  public BoltWriter(FileChannel file) {
    this.pages = new Pages(file);
    this.buckets = new TreeLevel(pages, Pages.LEAF);
  }

  /** Puts rows into a bucket, in ascending order of their keys. */
  @FunctionalInterface
  public interface Rows {
    void writeTo(Bucket bucket) throws IOException;
  }

  @FunctionalInterface
  public interface Bucket {
    void put(byte[] key, byte[] value) throws IOException;
  }

  public BoltWriter bucket(String name, Rows rows) throws IOException {
    var leaves = new TreeLevel(pages, Pages.LEAF);
    rows.writeTo((key, value) -> leaves.add(new Element.Row(Bytes.wrap(key), Bytes.wrap(value), false)));
    byte[] root = ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(leaves.finish()).array();
    buckets.add(new Element.Row(Bytes.utf8(name), Bytes.wrap(root), true));
    return this;
  }

  /** Writes the root bucket, the free list and the meta pages. */
  public void finish() throws IOException {
    long root = buckets.finish();
    pages.finish(root, pages.write(Pages.FREE_LIST, List.of()));
  }
}

package dev.keelson.api.etcd.bolt;

import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** Reads a bbolt database that no process has open. Only the thread that opened it uses it. */
public final class BoltReader implements AutoCloseable {
  private static final int BUCKET = 1;
  private static final int INLINE = 0;

  private final FileChannel file;
  private final Meta meta;

  private BoltReader(FileChannel file, Meta meta) {
    this.file = file;
    this.meta = meta;
  }

  /** Receives the rows of a bucket, in the order of their keys. */
  @FunctionalInterface
  public interface RowConsumer {
    void accept(Bytes key, Bytes value) throws IOException;
  }

  /** Opens the database at its last transaction. */
  public static BoltReader open(Path path) throws IOException {
    FileChannel file = FileChannel.open(path, StandardOpenOption.READ);
    try {
      return new BoltReader(file, Meta.newest(file));
    } catch (IOException | RuntimeException broken) {
      file.close();
      throw broken;
    }
  }

  public List<String> buckets() throws IOException {
    List<String> names = new ArrayList<>();
    walk(page(meta.rootPage()), (_, name, _) -> names.add(new String(name.array(), StandardCharsets.UTF_8)));
    return names;
  }

  /** Returns the length of the database within the file; in a snapshot, a checksum follows it. */
  public long sizeBytes() {
    return meta.pageCount() * meta.pageBytes();
  }

  /** Passes the bucket's rows to the consumer. A missing bucket counts as empty. */
  public void read(String bucket, RowConsumer consumer) throws IOException {
    Bytes wanted = Bytes.utf8(bucket);
    walk(page(meta.rootPage()), (flags, name, value) -> {
      if ((flags & BUCKET) != 0 && name.equals(wanted)) {
        ByteBuffer head = ByteBuffer.wrap(value.array()).order(ByteOrder.LITTLE_ENDIAN);
        long root = head.getLong();
        head.getLong(); // a counter that etcd does not use
        walk(root == INLINE ? head.slice().order(ByteOrder.LITTLE_ENDIAN) : page(root),
            (_, key, row) -> consumer.accept(key, row));
      }
    });
  }

  @FunctionalInterface
  private interface Visitor {
    void visit(int flags, Bytes key, Bytes value) throws IOException;
  }

  private void walk(ByteBuffer page, Visitor visitor) throws IOException {
    int kind = page.getShort(Long.BYTES);
    int count = page.getShort(Long.BYTES + Short.BYTES) & 0xffff;
    for (int i = 0; i < count; i++) {
      int at = Pages.HEAD_BYTES + i * Pages.ELEMENT_BYTES;
      switch (kind) {
        case Pages.BRANCH -> walk(page(page.getLong(at + 2 * Integer.BYTES)), visitor);
        case Pages.LEAF -> {
          int key = at + page.getInt(at + Integer.BYTES);
          int keyBytes = page.getInt(at + 2 * Integer.BYTES);
          int valueBytes = page.getInt(at + 3 * Integer.BYTES);
          visitor.visit(page.getInt(at), bytes(page, key, keyBytes), bytes(page, key + keyBytes, valueBytes));
        }
        default -> throw new IOException("unexpected page type " + kind + ": the database is damaged");
      }
    }
  }

  private static Bytes bytes(ByteBuffer page, int at, int size) {
    byte[] bytes = new byte[size];
    page.get(at, bytes);
    return Bytes.wrap(bytes);
  }

  /** Reads a page with its overflow pages. */
  private ByteBuffer page(long number) throws IOException {
    long at = number * meta.pageBytes();
    ByteBuffer head = Meta.read(file, at, Pages.HEAD_BYTES);
    return Meta.read(file, at, (head.getInt(Pages.HEAD_BYTES - Integer.BYTES) + 1) * meta.pageBytes());
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}

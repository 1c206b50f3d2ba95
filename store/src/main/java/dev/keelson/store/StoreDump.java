package dev.keelson.store;

import dev.keelson.store.disk.StoreDirectory;
import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.engine.Rows;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/**
 * Writes and reads all rows of a state as a stream. Each key and value follows its length, and a zero length ends it.
 * The store's format is one of the rows, so a dump can be read wherever a data directory of the same release can.
 */
public final class StoreDump {
  /** An upper bound for all row keys, which begin with an ASCII letter. */
  private static final byte[] END_OF_ROWS = {(byte) 0xff};
  private static final long BATCH_BYTES = 1 << 20;
  private static final long CACHE_BYTES = 16 << 20;

  private StoreDump() {}

  /** Leaves {@code target} open; it should be buffered. */
  public static void write(View view, OutputStream target) throws IOException {
    var out = new DataOutputStream(target);
    try (Rows rows = view.image().reading().uncached().rows(new byte[0], END_OF_ROWS)) {
      for (; rows.valid(); rows.next()) {
        writeField(out, rows.key(0));
        writeField(out, rows.value());
      }
    }
    out.writeInt(0);
  }

  /** Reads a dump to its end, and throws if it is incomplete. */
  public static void check(InputStream source) throws IOException {
    read(source, (_, _) -> { });
  }

  /** Creates a store in {@code directory}, which must have none, and forces it to disk. */
  public static void load(InputStream source, Path directory) throws IOException {
    var engine = Engine.open(StoreDirectory.open(directory).live(), CACHE_BYTES, CACHE_BYTES);
    try (var batch = new Batch()) {
      long[] bytes = {0};
      read(source, (key, value) -> {
        batch.put(key, value);
        bytes[0] += key.length + value.length;
        if (bytes[0] >= BATCH_BYTES) {
          engine.write(batch);
          batch.clear();
          bytes[0] = 0;
        }
      });
      engine.write(batch);
      engine.flush();
    } finally {
      engine.release();
    }
  }

  private static void read(InputStream source, BiConsumer<byte[], byte[]> rows) throws IOException {
    var in = new DataInputStream(source);
    for (byte[] key = readField(in); key.length > 0; key = readField(in)) {
      rows.accept(key, readField(in));
    }
  }

  private static void writeField(DataOutputStream out, byte[] field) throws IOException {
    out.writeInt(field.length);
    out.write(field);
  }

  private static byte[] readField(DataInputStream in) throws IOException {
    int length = in.readInt();
    byte[] field = in.readNBytes(Math.max(length, 0));
    if (field.length != length) {
      throw new EOFException("the dump of the store ends within a row");
    }
    return field;
  }
}

package dev.keelson.api.etcd.offline;

import dev.keelson.api.proto.mvcc.KeyValue;
import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The key of a row in etcd's bucket of keys: {@code revision _ sub}, and a {@code t} for a deletion. The row's value is
 * one version of a key.
 *
 * @param ends whether the row is a tombstone
 */
public record KeyRow(long revision, long sub, boolean ends) {
  public static final String BUCKET = "key";

  private static final int SUB_AT = Long.BYTES + 1;
  private static final int TOMBSTONE_BYTES = 2 * Long.BYTES + 2;

  /** Parses a row's key, or a revision that etcd stores in the same form. */
  public static KeyRow of(Bytes name) {
    ByteBuffer number = ByteBuffer.wrap(name.array());
    return new KeyRow(number.getLong(), number.getLong(SUB_AT), name.size() == TOMBSTONE_BYTES);
  }

  /** Returns the client's key from a row's value. */
  static Bytes key(Bytes value) throws IOException {
    return Bytes.wrap(KeyValue.parseFrom(value.array()).getKey().toByteArray());
  }

  boolean isAfter(KeyRow other) {
    return revision > other.revision || (revision == other.revision && sub > other.sub);
  }
}

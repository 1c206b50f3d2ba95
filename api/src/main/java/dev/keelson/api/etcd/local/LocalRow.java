package dev.keelson.api.etcd.local;

import dev.keelson.store.model.KeyValue;

/** One version of one key. Callers must not change its arrays. */
public final class LocalRow {
  private final KeyValue row;

  LocalRow(KeyValue row) {
    this.row = row;
  }

  public byte[] key() {
    return row.key().array();
  }

  public byte[] value() {
    return row.value().array();
  }

  long lease() {
    return row.lease();
  }

  public long modRevision() {
    return row.modRevision();
  }
}

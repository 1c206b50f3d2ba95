package dev.keelson.api.etcd.watch;

import dev.keelson.api.etcd.answer.Headers;

/** Encodes response headers, and caches the last, which consecutive responses share. Owned by the hub's loop. */
final class HeaderBytes {
  private final Headers headers;
  private byte[] encoded = {};
  private long revision = -1;
  private long term = -1;

  HeaderBytes(Headers headers) {
    this.headers = headers;
  }

  /** Returns the encoded header, which the caller must not modify. */
  byte[] at(long wantedRevision) {
    long currentTerm = headers.term().getAsLong();
    if (wantedRevision != revision || currentTerm != term) {
      revision = wantedRevision;
      term = currentTerm;
      encoded = headers.at(wantedRevision).toByteArray();
    }
    return encoded;
  }
}

package dev.keelson.raft.wire;

import java.nio.ByteBuffer;

/** The handshake of a connection. It keeps members of different clusters apart. */
record Hello(long clusterId, long from, long to) {
  /** "KEELSON" and the protocol's version. */
  private static final long MAGIC = 0x4b45_454c_534f_4e01L;

  static final int BYTES = 4 * Long.BYTES;

  byte[] toBytes() {
    return ByteBuffer.allocate(BYTES).putLong(MAGIC).putLong(clusterId).putLong(from).putLong(to).array();
  }

  /** Throws IllegalArgumentException if the peer does not use this version of Keelson's protocol. */
  static Hello of(byte[] bytes) {
    ByteBuffer words = ByteBuffer.wrap(bytes);
    if (bytes.length != BYTES || words.getLong() != MAGIC) {
      throw new IllegalArgumentException("the peer does not use Keelson's peer protocol");
    }
    return new Hello(words.getLong(), words.getLong(), words.getLong());
  }
}

package dev.keelson.api.etcd.lease;

import java.nio.ByteBuffer;

/** A member's query to the leader about a lease. The response is a number of seconds. */
sealed interface LeaseQuery {
  /** Renews the lease. Response: the TTL, or 0 if there is no such lease. */
  record Renew(long id) implements LeaseQuery {}

  /** Reads the remaining TTL. Response: whole seconds, or -1 if there is no such lease. */
  record Remaining(long id) implements LeaseQuery {}

  long id();

  int BYTES = 1 + Long.BYTES;
  byte RENEW = 1;
  byte REMAINING = 2;

  static byte[] encode(LeaseQuery query) {
    byte kind = switch (query) {
      case Renew _ -> RENEW;
      case Remaining _ -> REMAINING;
    };
    return ByteBuffer.allocate(BYTES).put(kind).putLong(query.id()).array();
  }

  static LeaseQuery decode(byte[] bytes) {
    var buffer = ByteBuffer.wrap(bytes);
    byte kind = buffer.get();
    return switch (kind) {
      case RENEW -> new Renew(buffer.getLong());
      case REMAINING -> new Remaining(buffer.getLong());
      default -> throw new IllegalArgumentException("unknown type of lease query " + kind);
    };
  }

  static byte[] encodeResponse(long seconds) {
    return ByteBuffer.allocate(Long.BYTES).putLong(seconds).array();
  }

  static long decodeSeconds(byte[] response) {
    return ByteBuffer.wrap(response).getLong();
  }
}

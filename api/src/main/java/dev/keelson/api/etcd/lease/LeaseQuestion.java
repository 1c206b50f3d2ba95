package dev.keelson.api.etcd.lease;

import java.nio.ByteBuffer;

/** A member's query to the leader about a lease. The response is a number of seconds. */
sealed interface LeaseQuestion {
  /** Renews the lease. Response: the TTL, or 0 if there is no such lease. */
  record Renew(long id) implements LeaseQuestion {}

  /** Reads the remaining TTL. Response: whole seconds, or -1 if there is no such lease. */
  record Remaining(long id) implements LeaseQuestion {}

  long id();

  int BYTES = 1 + Long.BYTES;
  byte RENEW = 1;
  byte REMAINING = 2;

  static byte[] encode(LeaseQuestion question) {
    byte kind = switch (question) {
      case Renew _ -> RENEW;
      case Remaining _ -> REMAINING;
    };
    return ByteBuffer.allocate(BYTES).put(kind).putLong(question.id()).array();
  }

  static LeaseQuestion decode(byte[] bytes) {
    var buffer = ByteBuffer.wrap(bytes);
    byte kind = buffer.get();
    return switch (kind) {
      case RENEW -> new Renew(buffer.getLong());
      case REMAINING -> new Remaining(buffer.getLong());
      default -> throw new IllegalArgumentException("unknown type of lease query " + kind);
    };
  }

  static byte[] answer(long seconds) {
    return ByteBuffer.allocate(Long.BYTES).putLong(seconds).array();
  }

  static long seconds(byte[] answer) {
    return ByteBuffer.wrap(answer).getLong();
  }
}

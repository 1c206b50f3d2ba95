package dev.keelson.acceptance.history;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.PutRequest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Writes one new key after the other and remembers which were acknowledged, and at which revision. */
final class Writer implements AutoCloseable {
  static final String PREFIX = "w/";

  /** So that the log outgrows what it keeps, and who was away is sent the state instead. */
  private static final ByteString LARGE = ByteString.copyFrom(new byte[48 << 10]);

  private static final ByteString SMALL = ByteString.copyFromUtf8("value");
  private static final int LARGE_EVERY = 10;

  private final FailoverClient client;
  private final int ordinal;
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
  private int sequence;

  Writer(FailoverClient client, int ordinal) {
    this.ordinal = ordinal;
    this.client = client;
  }

  void writeOne() {
    var key = "%s%d/%06d".formatted(PREFIX, ordinal, sequence++);
    var request = PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key)).setValue(sequence % LARGE_EVERY == 0 ? LARGE : SMALL).build();
    client.call(wire -> wire.kv().put(request))
        .ifPresent(response -> acknowledged.put(key, response.getHeader().getRevision()));
    client.rest();
  }

  Map<String, Long> acknowledged() {
    return acknowledged;
  }

  /** Once its thread has ended. */
  @Override
  public void close() {
    client.close();
  }
}

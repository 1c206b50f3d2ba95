package dev.keelson.serving.http.h2;

import io.netty.handler.codec.http2.Http2Headers;

/**
 * The bytes that the head of a request is charged to the memory budget.
 *
 * @param waiting the charge while the body is incomplete; never zero, because a client could open any number of streams
 * @param served the charge while the request is being handled
 */
public record HeadSize(int waiting, int served) {
  /** Heads up to this size, which is most of them, are charged this much while waiting and nothing afterwards. */
  private static final int TYPICAL_BYTES = 2 << 10;
  /** The overhead of a header field (RFC 9113, section 10.5.1). */
  private static final int FIELD_BYTES = 32;

  /** Returns the charges for a head of this size. */
  public static HeadSize of(int bytes) {
    return new HeadSize(Math.max(TYPICAL_BYTES, bytes), bytes <= TYPICAL_BYTES ? 0 : bytes);
  }

  public static HeadSize of(Http2Headers headers) {
    int bytes = 0;
    for (var field : headers) {
      bytes += field.getKey().length() + field.getValue().length() + FIELD_BYTES;
    }
    return of(bytes);
  }
}

package dev.keelson.serving.http.h2;

import io.netty.handler.codec.http2.Http2Headers;

/**
 * The memory that the head of a request uses.
 *
 * @param waiting while the rest of the request is to come: a stranger could open any number
 * @param served while it is answered
 */
public record HeadSize(int waiting, int served) {
  /** Most heads are much smaller. Up to this a request costs the same whatever its head, and nothing once served. */
  private static final int USUAL_BYTES = 2 << 10;
  /** Of a field beside its text (RFC 9113, section 10.5.1). */
  private static final int FIELD_BYTES = 32;

  /** Of a head that takes so much memory. */
  public static HeadSize of(int bytes) {
    return new HeadSize(Math.max(USUAL_BYTES, bytes), bytes <= USUAL_BYTES ? 0 : bytes);
  }

  public static HeadSize of(Http2Headers headers) {
    int bytes = 0;
    for (var field : headers) {
      bytes += field.getKey().length() + field.getValue().length() + FIELD_BYTES;
    }
    return of(bytes);
  }
}

package dev.keelson.serving.grpc.message;

import dev.keelson.serving.http.h2.Stream;

/** Limits of calls that are not configurable. */
public final class GrpcLimits {
  /** The compressed flag and the length before every message. */
  public static final int PREFIX_BYTES = 5;

  /** Larger messages must reserve memory before they are received. */
  static final int SMALL_MESSAGE_BYTES = Stream.INITIAL_WINDOW_BYTES;

  /** Small messages share a buffer up to the size of an HTTP/2 frame. */
  static final int BATCH_BYTES_MAX = 16 << 10;

  /** A piece of a chunked message: four HTTP/2 frames. */
  static final int CHUNK_BYTES = 64 << 10;

  /**
   * The unsent bytes of one chunked message. They keep the socket busy while the next chunk is read, and limit a
   * thousand clients that list everything to 256 MB.
   */
  public static final int CHUNKS_IN_FLIGHT_BYTES_MAX = 4 * CHUNK_BYTES;

  /** The largest message that clients can receive, and the limit of etcd's server. */
  public static final long SENT_MESSAGE_BYTES_MAX = Integer.MAX_VALUE;

  private GrpcLimits() {}
}

package dev.keelson.serving.grpc.message;

import dev.keelson.serving.http.h2.Stream;

/** Limits of calls that are not configurable. */
public final class GrpcLimits {
  /** The compressed flag and the length before every message. */
  public static final int PREFIX_BYTES = 5;

  /** Larger messages are let in as there is memory for them. */
  static final int SMALL_MESSAGE_BYTES = Stream.FIRST_BYTES_MAX;

  /** Small messages share a buffer up to the size of an HTTP/2 frame. */
  static final int BATCH_BYTES_MAX = 16 << 10;

  /** A piece of a chunked message: four HTTP/2 frames. */
  static final int CHUNK_BYTES = 64 << 10;

  /**
   * What one chunked message may have between its reader and the socket: enough to keep the socket busy while the next
   * piece is read, little enough that a thousand clients listing everything take 256 MB less than their answers.
   */
  public static final int CHUNKS_IN_FLIGHT_BYTES_MAX = 4 * CHUNK_BYTES;

  /** The largest message that clients can take in; the limit that etcd's server sets itself. */
  public static final long SENT_MESSAGE_BYTES_MAX = Integer.MAX_VALUE;

  private GrpcLimits() {}
}

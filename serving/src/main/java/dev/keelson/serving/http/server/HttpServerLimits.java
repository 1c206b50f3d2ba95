package dev.keelson.serving.http.server;

import io.netty.util.internal.PlatformDependent;
import java.time.Duration;

/**
 * Limits of the HTTP server that an operator can change.
 *
 * @param loops the number of event loops
 * @param messageBytesMax the largest accepted gRPC message
 * @param bodyBytesMax the largest accepted HTTP body
 * @param concurrentStreamsMax the number of streams per HTTP/2 connection
 * @param streamOutboxBytesMax the unsent bytes of a stream at which {@code isReady} turns false
 * @param pingIntervalMin more frequent pings of a client are answered with GOAWAY "too_many_pings"
 * @param requestArrivalMax how long a request, once begun, may take to arrive
 * @param totals the limits for all connections together
 */
public record HttpServerLimits(
    int loops,
    int messageBytesMax,
    int bodyBytesMax,
    long concurrentStreamsMax,
    int streamOutboxBytesMax,
    Duration pingIntervalMin,
    Duration keepAliveInterval,
    Duration keepAliveTimeout,
    Duration requestArrivalMax,
    Totals totals) {
  /** etcd's own defaults where it has one: 1.5 MiB + 512 KiB messages, pings of 5 s, 2 h and 20 s. */
  public static final HttpServerLimits DEFAULT = new HttpServerLimits(
      Math.min(2, Runtime.getRuntime().availableProcessors()),
      2 << 20,
      11 << 20,
      0xffff_ffffL,
      1 << 20,
      Duration.ofSeconds(5),
      Duration.ofHours(2),
      Duration.ofSeconds(20),
      Duration.ofSeconds(30),
      Totals.forResources(Runtime.getRuntime().maxMemory(), PlatformDependent.maxDirectMemory(),
          OpenFiles.max()));

  /**
   * Limits for all clients together, which apply before a client can be authenticated.
   *
   * @param connectionsMax above it, connections without a request are closed
   * @param handshakesMax the number of TLS connections that have not sent a request
   * @param unansweredBytesMax heads, bodies and messages of requests, complete or not
   * @param unreadBytesMax responses that their clients have not read; above it, the slowest connections are closed
   */
  public record Totals(int connectionsMax, int handshakesMax, long unansweredBytesMax, long unreadBytesMax) {
    /** An idle connection takes less, with TLS about this. */
    private static final int CONNECTION_BYTES = 16 << 10;

    /** A handshake that is not finished takes some 50 KB. */
    private static final int HANDSHAKE_BYTES = 128 << 10;

    private static final int UNANSWERED_SHARE = 4;
    private static final int UNREAD_SHARE = 4;
    /** Responses wait in direct memory, which connections also need for other things. */
    private static final int UNREAD_SHARE_DIRECT = 2;

    private static final int OUTBOX_SHARE = 4;

    /** The rest is for the store's files, and for other ports of the process. */
    private static final int OPEN_FILES_SHARE = 2;

    static Totals forResources(long heapBytes, long directBytes, long openFilesMax) {
      long connections = Math.min(heapBytes / CONNECTION_BYTES, openFilesMax / OPEN_FILES_SHARE);
      return new Totals(saturatedInt(connections), saturatedInt(heapBytes / HANDSHAKE_BYTES),
          heapBytes / UNANSWERED_SHARE, Math.min(heapBytes / UNREAD_SHARE, directBytes / UNREAD_SHARE_DIRECT));
    }

    /** Returns the total above which each stream gets only a small share, to stay below {@link #unreadBytesMax}. */
    long outboxBytesMax() {
      return unreadBytesMax / OUTBOX_SHARE;
    }

    private static int saturatedInt(long count) {
      return (int) Math.min(Integer.MAX_VALUE, count);
    }
  }

  /** Returns a copy with another limit for HTTP bodies. */
  public HttpServerLimits withBodyBytesMax(int bytesMax) {
    return new HttpServerLimits(loops, messageBytesMax, bytesMax, concurrentStreamsMax, streamOutboxBytesMax,
        pingIntervalMin, keepAliveInterval, keepAliveTimeout, requestArrivalMax, totals);
  }

  public HttpServerLimits {
    if (loops < 1) {
      throw new IllegalArgumentException("the HTTP server needs at least one event loop, got " + loops);
    }
  }
}

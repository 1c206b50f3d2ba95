package dev.keelson.serving.http;

import java.time.Duration;

/** Limits of the HTTP server that are not configurable. */
public final class HttpLimits {
  /** Connections that the kernel may hold ready while the loops are busy; Linux cuts it to net.core.somaxconn. */
  public static final int BACKLOG = 4_096;

  /** All headers of a request, as for HTTP/2. */
  public static final int HEADERS_BYTES_MAX = 64 << 10;

  /**
   * One read of an HTTP/1.1 connection. Also bounds what a pipelining client can have waiting.
   */
  public static final int READ_BYTES_MAX = 16 << 10;

  /** Larger bodies are flushed at once, not together with the other responses of a read. */
  public static final int UNFLUSHED_BYTES_MAX = 4 << 10;
  /** Pieces of a long answer that is there as a whole: as the client takes one after the other, it is seen to read. */
  public static final int PIECE_BYTES = 64 << 10;
  /** Bodies up to this size are always read; for larger ones, access is checked first. */
  public static final int UNJUDGED_BODY_BYTES_MAX = 64 << 10;

  /** After a refusal: long enough for the answer to cross a slow line and be read. */
  public static final Duration LINGERING_MAX = Duration.ofSeconds(5);
  /** More than any accepted body, so that a client that sends slightly too much gets the error. */
  public static final int LINGERING_BYTES_MAX = 16 << 20;
  /** How long the client of a closed tunnel has to read the megabytes that the kernels still hold for it. */
  public static final Duration TUNNEL_LINGERING_MAX = Duration.ofHours(1);

  /** Two loops fill their own 1 MiB chunks; larger ones would only round up the memory of a small member. */
  public static final int ARENA_PAGE_BYTES = 8 << 10;

  /** 8 KiB << 7 = 1 MiB. */
  public static final int ARENA_ORDER = 7;

  /** Buffers that each event loop caches per size class: the small responses of one turn. */
  public static final int ARENA_CACHE_SMALL = 256;

  public static final int ARENA_CACHE_NORMAL = 16;

  private HttpLimits() {}
}

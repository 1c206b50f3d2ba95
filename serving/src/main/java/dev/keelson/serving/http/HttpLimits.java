package dev.keelson.serving.http;

import java.time.Duration;

/** Limits of the HTTP server that are not configurable. */
public final class HttpLimits {
  /** The listen backlog. Linux caps it at net.core.somaxconn. */
  public static final int BACKLOG = 4_096;

  /** The total size of a request's headers, the same as for HTTP/2. */
  public static final int HEADERS_BYTES_MAX = 64 << 10;

  /** The size of one read from an HTTP/1.1 connection. It also bounds the buffered requests of a pipelining client. */
  public static final int READ_BYTES_MAX = 16 << 10;

  /** Larger bodies are flushed at once, not together with the other responses of a read. */
  public static final int UNFLUSHED_BYTES_MAX = 4 << 10;
  /** A large response is written in chunks of this size, so that the progress of a slow client is visible. */
  public static final int WRITE_CHUNK_BYTES = 64 << 10;
  /** Bodies up to this size are always read; for larger ones, access is checked first. */
  public static final int UNCHECKED_BODY_BYTES_MAX = 64 << 10;

  /** How long a connection stays open after a rejection, so that a client on a slow link can read the response. */
  public static final Duration LINGER_TIMEOUT = Duration.ofSeconds(5);
  /** More than any accepted body, so that a client that sends slightly too much gets the error. */
  public static final int LINGERING_BYTES_MAX = 16 << 20;
  /** How long the client of a closed tunnel has to read the megabytes that the kernels still hold for it. */
  public static final Duration TUNNEL_LINGER_TIMEOUT = Duration.ofHours(1);

  /** The allocator's page size. Each loop fills its own 1 MiB chunks; larger ones would waste memory. */
  public static final int ARENA_PAGE_BYTES = 8 << 10;

  /** 8 KiB << 7 = 1 MiB. */
  public static final int ARENA_ORDER = 7;

  /** Buffers that each event loop caches per size class: the small responses of one turn. */
  public static final int ARENA_CACHE_SMALL = 256;

  public static final int ARENA_CACHE_NORMAL = 16;

  private HttpLimits() {}
}

package dev.keelson.serving.http.h2;

/** Counts early pings on the event loop, like grpc-go (gRFC A8): sending resets the count, and two are forgiven. */
final class PingStrikes {
  static final int STRIKES_MAX = 2;

  private final long intervalNanosMin;
  private long lastPingNanos;
  private boolean anyPing;
  private boolean sentSince = true;
  private int strikes;

  PingStrikes(long intervalNanosMin) {
    this.intervalNanosMin = intervalNanosMin;
  }

  /** Records that headers or data were sent. */
  void sent() {
    sentSince = true;
  }

  /** Records a ping, and returns whether the client has exceeded the limit. */
  boolean pinged(long nowNanos) {
    boolean early = anyPing && !sentSince && nowNanos - lastPingNanos < intervalNanosMin;
    strikes = sentSince ? 0 : early ? strikes + 1 : strikes;
    sentSince = false;
    anyPing = true;
    lastPingNanos = nowNanos;
    return strikes > STRIKES_MAX;
  }
}

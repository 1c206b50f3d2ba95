package dev.keelson.raft.wire;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import org.jspecify.annotations.Nullable;

/** Distinguishes a slow connection from a dead one by whether its socket accepts data. Runs on the replica's loop. */
final class SendProgress {
  /** The unsent bytes at the last check. */
  private long waitingBytes;
  private long acceptedNanos;

  SendProgress(long nowNanos) {
    this.acceptedNanos = nowNanos - Limits.FLOW_PAUSE_MAX.toNanos();
  }

  /** Whether the socket has recently accepted data. Must be called regularly. */
  boolean check(@Nullable Channel channel, long nowNanos) {
    ChannelOutboundBuffer queue = channel == null ? null : channel.unsafe().outboundBuffer();
    long waiting = queue == null ? 0 : queue.totalPendingWriteBytes() - queue.currentProgress();
    if (waiting < waitingBytes) {
      acceptedNanos = nowNanos;
    }
    waitingBytes = waiting;
    return nowNanos - acceptedNanos < Limits.FLOW_PAUSE_MAX.toNanos();
  }
}

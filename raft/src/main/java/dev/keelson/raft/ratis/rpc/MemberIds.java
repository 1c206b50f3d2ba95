package dev.keelson.raft.ratis.rpc;

import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/** Converts member ids to Ratis' form, which is hexadecimal text. */
public final class MemberIds {
  private MemberIds() {}

  public static RaftPeerId of(long memberId) {
    return RaftPeerId.valueOf(Long.toHexString(memberId));
  }

  /** Returns 0 for null. */
  public static long of(@Nullable RaftPeerId peer) {
    return peer == null ? 0 : Long.parseUnsignedLong(peer.toString(), 16);
  }
}

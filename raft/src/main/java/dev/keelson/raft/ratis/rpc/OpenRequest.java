package dev.keelson.raft.ratis.rpc;

import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.Timestamp;

/**
 * A request to a follower that has no response yet.
 *
 * @param firstIndex the index of its first entry; empty for a heartbeat
 * @param at when it was sent
 */
record OpenRequest(long call, OptionalLong firstIndex, Timestamp at) {
  static OpenRequest of(AppendEntriesRequestProto request) {
    OptionalLong first = request.getEntriesCount() == 0
        ? OptionalLong.empty() : OptionalLong.of(request.getEntries(0).getIndex());
    return new OpenRequest(request.getServerRequest().getCallId(), first, Timestamp.currentTime());
  }

  boolean hasEntries() {
    return firstIndex.isPresent();
  }
}

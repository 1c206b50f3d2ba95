package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.wire.Link;
import dev.keelson.raft.wire.Method;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the commit index to a follower in heartbeats that need no response. If one is lost, the next regular heartbeat
 * repeats it. Any thread.
 */
final class CommitNotices {
  private static final Logger LOG = LoggerFactory.getLogger(CommitNotices.class);

  private final PeerAppender appender;
  private final Link link;
  private final AtomicLong sent = new AtomicLong(-1);

  CommitNotices(PeerAppender appender, Link link) {
    this.appender = appender;
    this.link = link;
  }

  /** Once for each index. */
  void send(long index) {
    if (sent.getAndAccumulate(index, Math::max) >= index || !appender.isRunning() || !link.isUsable()) {
      return;
    }
    try {
      AppendEntriesRequestProto request = appender.nextHeartbeat();
      if (request != null) {
        link.sendOneWay(Method.APPEND, RaftMessages.payload(request));
      }
    } catch (RaftLogIOException | RuntimeException unreadable) {
      LOG.debug("{}: failed to send the commit index", appender, unreadable); // the log is closing
    }
  }
}

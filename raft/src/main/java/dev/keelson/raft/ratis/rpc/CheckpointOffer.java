package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.wire.Link;
import dev.keelson.raft.wire.Method;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies a follower that needs purged entries that there is a checkpoint. The follower fetches it by itself, and
 * responds immediately with its progress. Called by the appender's thread.
 */
final class CheckpointOffer {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointOffer.class);

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

  private final PeerAppender appender;
  private final Link link;

  CheckpointOffer(PeerAppender appender, Link link) {
    this.appender = appender;
    this.link = link;
  }

  /** @param first the first entry that the log still has */
  void send(TermIndex first) throws InterruptedException {
    InstallSnapshotRequestProto request = appender.newInstallSnapshotNotificationRequest(first);
    appender.getFollower().updateLastRpcSendTime(false);
    try {
      byte[] response = link.call(Method.ANNOUNCE_CHECKPOINT, RaftMessages.payload(request), RESPONSE_TIMEOUT)
          .get(2 * RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      appender.getFollower().updateLastRpcResponseTime();
      onReply(RaftMessages.parse(InstallSnapshotReplyProto.parser(), response));
    } catch (ExecutionException | TimeoutException | InvalidProtocolBufferException refused) {
      LOG.info("{}: failed to offer a checkpoint to the follower: {}", appender, refused.toString());
    }
  }

  private void onReply(InstallSnapshotReplyProto reply) {
    FollowerInfo follower = appender.getFollower();
    switch (reply.getResult()) {
      case SUCCESS, SNAPSHOT_UNAVAILABLE -> follower.setAttemptedToInstallSnapshot();
      case ALREADY_INSTALLED, SNAPSHOT_INSTALLED -> {
        long index = reply.getSnapshotIndex();
        LOG.info("{}: the follower installed a checkpoint up to index {}", appender, index);
        follower.setSnapshotIndex(index);
        follower.setAttemptedToInstallSnapshot();
        appender.getLeaderState().onFollowerCommitIndex(follower, index);
        follower.updateNextIndex(index + 1);
      }
      case NOT_LEADER -> appender.onFollowerTerm(reply.getTerm());
      case IN_PROGRESS -> { } // it will be asked again
      case CONF_MISMATCH, SNAPSHOT_EXPIRED, UNRECOGNIZED ->
          LOG.warn("{}: the follower rejected the checkpoint: {}", appender, reply.getResult());
    }
  }
}

package dev.keelson.raft.ratis;

import dev.keelson.raft.leadership.FailureDetector;
import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.raft.ratis.rpc.EarlyPreVotes;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Connects the failure detector to Ratis and the links. */
record FailureDetectorGroup(Leadership leadership, RatisNode node, Transport transport, EarlyPreVotes earlyPreVotes)
    implements FailureDetector.Group {
  @Override
  public MemberRole memberRole() {
    return leadership.memberRole();
  }

  @Override
  public Set<Long> voters() {
    return node.configuration().voters();
  }

  @Override
  public long lastReceivedNanos(long memberId, long otherwise) {
    return transport.links.traffic().lastReceivedNanos(memberId, otherwise);
  }

  @Override
  public CompletableFuture<Boolean> accepts(long memberId) {
    return transport.links.accepts(memberId);
  }

  @Override
  public boolean hasDisconnected(long memberId) {
    return transport.listener.hasDisconnected(memberId);
  }

  @Override
  public boolean isAside(long memberId) {
    return transport.appenders.isAside(memberId);
  }

  @Override
  public void campaign() {
    node.campaign();
  }

  @Override
  public void replace(long leaderId) {
    node.replace(leaderId, earlyPreVotes::supportsCandidate);
  }
}

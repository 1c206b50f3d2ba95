package dev.keelson.raft.ratis;

import dev.keelson.raft.leadership.FailureDetector;
import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.raft.ratis.rpc.Appenders;
import dev.keelson.raft.wire.Links;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Connects the failure detector to Ratis and the links. */
record FailureDetectorGroup(Leadership leadership, RatisNode node, Links links, Appenders appenders)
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
    return links.traffic().lastReceivedNanos(memberId, otherwise);
  }

  @Override
  public CompletableFuture<Boolean> accepts(long memberId) {
    return links.accepts(memberId);
  }

  @Override
  public boolean isAside(long memberId) {
    return appenders.isAside(memberId);
  }

  @Override
  public void campaign() {
    node.campaign();
  }
}

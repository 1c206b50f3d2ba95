package dev.keelson.raft.ratis;

import dev.keelson.raft.membership.Configuration;
import dev.keelson.raft.membership.MembershipReconciler;
import dev.keelson.raft.ratis.rpc.Appenders;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Changes of the group that this member leads, carried out by Ratis. */
record OwnGroup(RatisNode node, Appenders appenders, Duration electionTimeout)
    implements MembershipReconciler.Group {
  @Override
  public CompletableFuture<Void> configure(Configuration next) {
    return node.configure(next);
  }

  @Override
  public CompletableFuture<Void> handOver(Set<Long> voters) {
    OptionalLong heir = appenders.mostAdvanced(voters, electionTimeout);
    return heir.isPresent()
        ? node.transferLeadership(heir.getAsLong(), electionTimeout)
        : CompletableFuture.failedFuture(new IllegalStateException("no other member has answered lately"));
  }
}

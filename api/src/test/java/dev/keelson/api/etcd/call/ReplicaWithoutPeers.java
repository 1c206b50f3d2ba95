package dev.keelson.api.etcd.call;

import dev.keelson.raft.AppendStats;
import dev.keelson.raft.MemberLoss;
import dev.keelson.raft.Participation;
import dev.keelson.raft.PeerStats;
import dev.keelson.raft.Replica;
import dev.keelson.store.model.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** What tests' replicas have in common: no connection to any other member. */
public abstract class ReplicaWithoutPeers implements Replica {
  @Override
  public boolean isRecovered() {
    return true;
  }

  @Override
  public AppendStats appendStats() {
    var nothing = new AppendStats.Flow(0, 0, 0);
    return new AppendStats(nothing, nothing, Map.of());
  }

  @Override
  public Map<Long, PeerStats> peerStats() {
    return Map.of();
  }

  @Override
  public void setMembers(List<Member> members, Set<Long> removed) {}

  @Override
  public OptionalLong matchIndex(long memberId) {
    return OptionalLong.empty();
  }

  @Override
  public Optional<Duration> connectedFor(long memberId) {
    return Optional.empty();
  }

  @Override
  public void onLostMembers(Consumer<Map<Long, MemberLoss>> listener) {
    listener.accept(Map.of());
  }

  @Override
  public void avoidLeadership() {}

  @Override
  public void reportDisk(boolean isShort, boolean stays) {}

  @Override
  public Participation participation() {
    return Participation.NEEDED;
  }

  @Override
  public void close() {}

  @Override
  public CompletableFuture<Void> awaitVoter(long memberId, Duration timeout) {
    return CompletableFuture.completedFuture(null);
  }
}

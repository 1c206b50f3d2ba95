package dev.keelson.api.etcd.local;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.cluster.ClusterService;
import dev.keelson.api.etcd.cluster.MemberChanges;
import dev.keelson.api.etcd.cluster.Outcome;
import dev.keelson.api.etcd.quota.DiskWatch;
import dev.keelson.raft.MemberLoss;
import dev.keelson.raft.Participation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * In-process access to the list of members, with the checks of etcd's Cluster service. Thread-safe and non-blocking.
 *
 * <p>Futures fail with exceptions that {@link Errors#status} understands.
 */
public final class LocalMembers {
  private final Backend backend;
  private final MemberChanges changes;
  private final DiskWatch disk;

  public LocalMembers(Backend backend, MemberChanges changes, DiskWatch disk) {
    this.backend = backend;
    this.changes = changes;
    this.disk = disk;
  }

  public long selfId() {
    return backend.headers().memberId();
  }

  public long clusterId() {
    return backend.headers().clusterId();
  }

  /** Returns the members, linearizably. */
  public CompletableFuture<List<LocalMember>> list() {
    return backend.reads().barrier().thenCompose(_ -> listLocally());
  }

  /** Returns the members from local state, which needs no majority. */
  public CompletableFuture<List<LocalMember>> listLocally() {
    return changes.list().thenApply(members -> members.stream().map(member ->
        new LocalMember(member.id(), member.name(), member.peerUrls(), member.clientUrls(), member.learner()))
        .toList());
  }

  /** Whether the ID belongs to this member or to a connected peer. */
  public boolean isConnected(long id) {
    return id == selfId() || backend.replica().connectedFor(id).isPresent();
  }

  /**
   * Reports the voters that this member, as the leader, has lost: shortly after this call and on each change. The value
   * is true for a voter that is down or has stepped aside, and false for one that hangs. The listener must not block.
   */
  public void onLost(Consumer<Map<Long, Boolean>> listener) {
    backend.replica().onLostMembers(lost -> listener.accept(lost.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue() != MemberLoss.HUNG))));
  }

  /** Like {@link #onLost}, but reports only the voters that have stepped aside. */
  public void onSteppedAside(Consumer<Set<Long>> listener) {
    backend.replica().onLostMembers(lost -> listener.accept(
        lost.keySet().stream().filter(id -> lost.get(id) == MemberLoss.ASIDE).collect(Collectors.toSet())));
  }

  public void onOwnDisk(DiskWatch.Listener listener) {
    disk.listen(listener);
  }

  /** Whether this member has stepped aside, because it is short of disk space. */
  public boolean isAside() {
    return backend.replica().isAside();
  }

  /** Whether this member has stepped aside, or is about to. */
  public boolean isLeaving() {
    return backend.replica().participation() == Participation.LEAVING || isAside();
  }

  public boolean leads() {
    return backend.replica().status().leads();
  }

  /** Makes this member transfer leadership to another whenever it is elected. */
  public void avoidLeadership() {
    backend.replica().avoidLeadership();
  }

  /** Completes when that voter leads. Fails unless this member leads. */
  public CompletableFuture<Void> transferLeadership(long id, Duration timeout) {
    return backend.replica().transferLeadership(id, timeout);
  }

  /** Returns the new learner's id. {@code peerUrls} are valid and sorted. */
  public CompletableFuture<Long> addLearner(List<String> peerUrls) {
    return changes.add(peerUrls, true).thenApply(ClusterService::requireChanged).thenApply(Outcome.Changed::id);
  }

  /** Fails while the learner has not caught up. */
  public CompletableFuture<Void> promote(long id) {
    return changes.promote(id).thenAccept(ClusterService::requireChanged);
  }

  /** {@code peerUrls} must be valid and sorted. */
  public CompletableFuture<Void> updatePeerUrls(long id, List<String> peerUrls) {
    return changes.updatePeerUrls(id, peerUrls).thenAccept(ClusterService::requireChanged);
  }

  public CompletableFuture<Void> remove(long id) {
    return changes.remove(id).thenAccept(ClusterService::requireChanged);
  }
}

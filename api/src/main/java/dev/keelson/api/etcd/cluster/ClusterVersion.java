package dev.keelson.api.etcd.cluster;

import dev.keelson.api.etcd.answer.ServerVersion;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Threads;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Determines the cluster version: the oldest etcd version among the members, or the target of a downgrade. It is not in
 * the log, because earlier releases could not apply such an entry, so members are queried when it is needed.
 * Thread-safe.
 */
public final class ClusterVersion {
  private static final Duration RESPONSE_TTL = Duration.ofSeconds(5);
  /** If a member takes longer, its previous response is used. */
  private static final long WAIT_MILLIS = 500;
  private static final Executor THREADS = Threads.executor("cluster version");

  private final Store store;
  private final long memberId;
  private final ClusterFormat.Query query;
  private final Time time;
  /** The members whose last response came from an earlier release. */
  private final Set<Long> olderMembers = ConcurrentHashMap.newKeySet();
  private @Nullable CompletableFuture<Void> round;
  private long roundNanos;

  public ClusterVersion(Store store, long memberId, ClusterFormat.Query query, Time time) {
    this.store = store;
    this.memberId = memberId;
    this.query = query;
    this.time = time;
  }

  /** Returns the version as {@code X.Y}. Completes within half a second. */
  public CompletableFuture<String> minor() {
    if (store.format() >= DataFormat.THIRD) { // no earlier release can be a member
      return CompletableFuture.completedFuture(ServerVersion.MINOR);
    }
    return round().thenApply(_ -> fromLastResponses());
  }

  /** Like {@link #minor}, but does not wait for the members: their responses are used by the next call. */
  public String lastMinor() {
    return minor().getNow(fromLastResponses());
  }

  private String fromLastResponses() {
    return olderMembers.isEmpty() && !store.isDowngrading() ? ServerVersion.MINOR : ServerVersion.PREVIOUS_MINOR;
  }

  /** Returns the body of {@code /version}. */
  public CompletableFuture<String> versionJson() {
    return minor().thenApply(minor -> "{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s.0\",\"storage\":\"%s\"}"
        .formatted(ServerVersion.SERVER, minor, ServerVersion.storage(store.isDowngrading())));
  }

  private synchronized CompletableFuture<Void> round() {
    long now = time.monotonicNanos();
    if (round == null || now - roundNanos > RESPONSE_TTL.toNanos()) {
      roundNanos = now;
      round = CompletableFuture.supplyAsync(this::others, THREADS).thenCompose(this::queryAll)
          .completeOnTimeout(null, WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }
    return round;
  }

  private List<Member> others() {
    try (View view = store.view()) {
      return view.members().stream().filter(member -> member.id() != memberId && !member.name().isEmpty()).toList();
    }
  }

  private CompletableFuture<Void> queryAll(List<Member> members) {
    olderMembers.retainAll(members.stream().map(Member::id).toList());
    return CompletableFuture.allOf(members.stream()
        .map(member -> CompletableFuture.runAsync(() -> queryMember(member), THREADS))
        .toArray(CompletableFuture<?>[]::new));
  }

  private void queryMember(Member member) {
    try {
      if (query.newestFormat(member) < DataFormat.THIRD) {
        olderMembers.add(member.id());
      } else {
        olderMembers.remove(member.id());
      }
    } catch (IOException _) {
      // Keep the member's previous response.
    }
  }
}

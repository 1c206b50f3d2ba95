package dev.keelson.raft.membership;

import dev.keelson.base.time.Time;
import dev.keelson.raft.wire.Links;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.model.Member;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes Raft's configuration, one step at a time, until it matches the list of members. It runs on the leader, and
 * only the replica's loop calls it.
 *
 * <p>etcd changes both at once. Here, a member joins the Raft configuration only when it runs, so an added member does
 * not count for the majority before it has started.
 */
public final class MembershipReconciler {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipReconciler.class);

  /** The delay after a failed step. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Loop loop;
  private final Time time;
  private final long selfId;
  private final Links links;
  private final Group group;
  private final Set<Long> running = new HashSet<>();
  private final Set<Long> probed = new HashSet<>();
  private boolean stepping;
  private long pausedUntilNanos;

  /** The operations that this class needs from Raft. */
  public interface Group {
    /** Changes the configuration. Completes when the new one is in force; fails if it is refused or times out. */
    CompletableFuture<Void> configure(Configuration next);

    /** Makes one of these voters the leader. */
    CompletableFuture<Void> handOver(Set<Long> voters);

    /** Returns the last index that a follower is known to have. */
    OptionalLong matchIndex(long memberId);
  }

  public MembershipReconciler(Loop loop, Time time, long selfId, Links links, Group group) {
    this.loop = loop;
    this.time = time;
    this.selfId = selfId;
    this.links = links;
    this.group = group;
    this.pausedUntilNanos = time.monotonicNanos();
  }

  /** Must be called regularly on the leader. */
  public void tick(Configuration now, List<Member> members) {
    loop.assertOwned();
    if (stepping || !now.settled() || members.isEmpty() || pausedUntilNanos - time.monotonicNanos() > 0) {
      return;
    }
    running.removeIf(now::has);
    members.stream().map(Member::id).filter(id -> !now.has(id) && !running.contains(id)).forEach(this::probe);
    Configuration next = now.nextStep(members, running, selfId, id -> group.matchIndex(id).orElse(-1));
    if (!next.equals(now)) {
      step(next);
    }
  }

  private void step(Configuration next) {
    stepping = true;
    boolean stays = next.voters().contains(selfId);
    LOG.info(stays ? "changing the Raft configuration to {}"
        : "transferring leadership, because this member is not a voter in the next Raft configuration: {}", next);
    var _ = (stays ? group.configure(next) : group.handOver(next.voters()))
        .whenComplete((_, failed) -> loop.post(() -> onStepDone(failed)));
  }

  private void onStepDone(@Nullable Throwable failed) {
    stepping = false;
    if (failed != null) {
      LOG.warn("failed to change the Raft configuration; will retry: {}", failed.toString());
      running.clear();
      pausedUntilNanos = time.monotonicNanos() + PAUSE.toNanos();
    }
  }

  /** Checks whether an added member has started. */
  private void probe(long memberId) {
    if (links.to(memberId).isUsable() && probed.add(memberId)) {
      var _ = links.probe(memberId).whenComplete((_, absent) -> loop.post(() -> {
        probed.remove(memberId);
        if (absent == null) {
          running.add(memberId);
        }
      }));
    }
  }
}

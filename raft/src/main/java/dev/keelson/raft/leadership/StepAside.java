package dev.keelson.raft.leadership;

import dev.keelson.raft.Participation;
import dev.keelson.raft.RaftStatus;
import dev.keelson.store.loop.Loop;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership away from a witness or a member short of disk space. The latter also stops replicating. Raft
 * sees that as a partition, so a wrong decision costs time but no data. Other members are queried only in these two
 * cases. Only the replica's loop calls it, except for {@link #participation}.
 */
public final class StepAside {
  private static final Logger LOG = LoggerFactory.getLogger(StepAside.class);

  private final Loop loop;
  private final Group group;
  private final long selfId;
  private final long electionTicks;
  private final Map<Long, Fitness> others = new HashMap<>();
  private final Set<Long> queried = new HashSet<>();
  private volatile Participation participation = Participation.NORMAL;
  private boolean isWitness;
  private boolean isDiskShort;
  private boolean mustStay;
  private long ticksWithoutMajority;
  private long ticksUntilHandOver;

  /** This member's view of the others. */
  public interface Group {
    RaftStatus status();

    Set<Long> voters();

    /** Queries a member's fitness. Fails after an election timeout at most. */
    CompletableFuture<Fitness> fitness(long memberId);

    CompletableFuture<Void> handOver(Set<Long> voters);
  }

  /** The duration of an election is counted in ticks, so that a stall of this member does not count. */
  public StepAside(Loop loop, Group group, long selfId, long electionTicks) {
    this.loop = loop;
    this.group = group;
    this.selfId = selfId;
    this.electionTicks = electionTicks;
  }

  public void avoidLeadership() {
    isWitness = true;
  }

  public void reportDisk(boolean lowOnSpace, boolean mustStay) {
    isDiskShort = lowOnSpace;
    this.mustStay = mustStay;
  }

  public Participation participation() {
    return participation;
  }

  public Fitness fitness() {
    if (group.status().leaderId() == 0 || participation == Participation.ASIDE) {
      return Fitness.UNAVAILABLE;
    }
    if (isWitness) {
      return isDiskShort ? Fitness.UNAVAILABLE : Fitness.WITNESS;
    }
    return isDiskShort ? Fitness.DISK_SHORT : Fitness.READY;
  }

  /** Must be called regularly. */
  public void tick() {
    loop.assertOwned();
    Set<Long> voters = group.voters();
    boolean leads = group.status().leaderId() == selfId;
    boolean yields = isDiskShort || (isWitness && leads);
    others.keySet().removeIf(id -> !yields || !voters.contains(id));
    participation = decide(voters, leads);
    ticksUntilHandOver = Math.max(0, ticksUntilHandOver - 1);
    if (yields) {
      if (leads && ticksUntilHandOver == 0) {
        handOver();
      }
      voters.stream().filter(id -> id != selfId).forEach(this::query);
    }
  }

  private Participation decide(Set<Long> voters, boolean leads) {
    boolean isSpare = Fitness.formMajority(others.values(), voters.size());
    ticksWithoutMajority = isDiskShort && !isSpare ? ticksWithoutMajority + 1 : 0;
    boolean votes = voters.contains(selfId);
    if ((votes && voters.size() < 3) || ticksWithoutMajority > electionTicks) {
      // A learner must raise no alarm. It does not stay aside either, because it may have missed its promotion.
      return votes ? Participation.NEEDED : Participation.NORMAL;
    }
    if (!isDiskShort) {
      return Participation.NORMAL;
    }
    if (isSpare || participation == Participation.ASIDE) {
      return leads || mustStay ? Participation.LEAVING : Participation.ASIDE;
    }
    return participation;
  }

  /** Writes wait during a transfer, so one that has failed is not repeated at once. */
  private void handOver() {
    Set<Long> successors = Fitness.successors(others, isWitness);
    if (!successors.isEmpty()) {
      ticksUntilHandOver = electionTicks;
      LOG.info("transferring leadership, because this member is {}", isWitness ? "a witness" : "short of disk space");
      var _ = group.handOver(successors);
    }
  }

  private void query(long id) {
    if (queried.add(id)) {
      loop.deliver(group.fitness(id), (fitness, _) -> {
        queried.remove(id);
        others.put(id, fitness == null ? Fitness.UNAVAILABLE : fitness);
      });
    }
  }
}

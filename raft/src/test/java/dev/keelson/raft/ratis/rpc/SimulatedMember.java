package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.ratis.internal.ApplyLoop;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIndex;

/**
 * The real {@link LeaderAppends}, {@link LeaderCommits}, {@link AppendConfirmations} and {@link ApplyLoop}, inside a
 * model of the rest: elections, joint consensus, replication, and a disk that loses unsynced entries in a crash.
 */
final class SimulatedMember {
  private static final int INBOX_MAX = 12;
  private static final AppendEntriesReplyProto SUCCESS =
      AppendEntriesReplyProto.newBuilder().setResult(AppendResult.SUCCESS).build();

  final SimulatedRatis ratis;
  private final Simulation simulation;
  private final RaftLogIndex applied = new RaftLogIndex("applied", -1);
  private final List<Runnable> inbox = new ArrayList<>();
  private final Set<Runner> running = EnumSet.noneOf(Runner.class);
  private final Map<RaftPeerId, Long> matches = new HashMap<>();
  private final NavigableMap<Long, CompletableFuture<AppendEntriesReplyProto>> writes = new TreeMap<>();
  private Parts parts;
  /** The term in which the loop last saw this member lead. */
  private long knownTerm;
  private long matchesTerm;
  private boolean ratisNotified;

  /** The threads of a member. */
  private enum Runner { LOOP, LOG_WORKER, APPLIER, RATIS }

  /** What a crash discards. */
  private record Parts(
      LeaderAppends appends, LeaderCommits commits, AppendConfirmations confirmations, ApplyLoop applyLoop) {}

  SimulatedMember(Simulation simulation, RaftPeerId id) {
    this.simulation = simulation;
    ratis = new SimulatedRatis(simulation, id);
    parts = newParts();
  }

  private Parts newParts() {
    var commits = new LeaderCommits((follower, term) -> term == matchesTerm ? match(follower) : -1,
        _ -> simulation.preempt());
    return new Parts(new LeaderAppends(commits, (_, _) -> simulation.members.forEach(this::replicate)), commits,
        new AppendConfirmations(), new ApplyLoop(ratis.log(), applied, Thread.currentThread(), this::applyDirectly));
  }

  void start() {
    running.addAll(EnumSet.allOf(Runner.class));
    parts.appends.start(ratis);
    running.clear();
  }

  void step() {
    switch (simulation.random.nextInt(12)) {
      case 0 -> on(Runner.LOOP, this::propose);
      case 1, 2 -> on(Runner.LOG_WORKER, () -> flush(simulation.random.nextLong(ratis.flushed, ratis.last() + 1)));
      case 3 -> on(Runner.APPLIER, this::apply);
      case 4 -> replicate(simulation.anyMember());
      case 5 -> on(Runner.RATIS, this::commitInRatis);
      case 6 -> on(Runner.RATIS, this::disturb);
      default -> on(Runner.LOOP, this::receive);
    }
  }

  /** While no thread runs, whatever could be committed is committed, or Ratis has been notified. */
  void assertNothingIsForgotten() {
    simulation.check(!ratis.leads || ratisNotified || committable() == ratis.committed, "forgot a commit");
  }

  private void on(Runner thread, Runnable task) {
    if ((thread != Runner.RATIS || !ratis.isLocked()) && running.add(thread)) {
      task.run();
      running.remove(thread);
    }
  }

  private void disturb() {
    switch (simulation.random.nextInt(60)) {
      case 0 -> campaign();
      case 1 -> crash();
      case 2 -> ratis.leads = false;
      case 3, 4, 5, 6, 7 -> reconfigure();
      case 8, 9 -> {
        ratis.transfer.complete(null);
        ratis.transfer = new CompletableFuture<>();
        var _ = parts.appends.pauseDuring(() -> ratis.transfer);
      }
      default -> {
        ratis.transfer.complete(null);
        if (simulation.members.stream().noneMatch(member -> member.ratis.leads)) {
          campaign();
        }
      }
    }
  }

  private void crash() {
    if (running.size() == 1) {
      simulation.record(ratis.id, "crashes");
      ratis.leads = false;
      ratis.transfer.complete(null);
      ratis.truncate(ratis.flushed + 1);
      ratis.committed = applied.get();
      writes.clear();
      parts = newParts();
      start();
    }
  }

  private void campaign() {
    enter(ratis.term + 1);
    Set<RaftPeerId> votes = new HashSet<>(Set.of(ratis.id));
    for (SimulatedMember voter : simulation.members) {
      if (!voter.ratis.isLocked() && !simulation.oneIn(4) && voter.enter(ratis.term)
          && voter.lastPosition().compareTo(lastPosition()) <= 0) {
        votes.add(voter.ratis.id);
      }
    }
    SimulatedRatis.Voters voters = ratis.voters(ratis.last());
    if (voters.agree(votes::contains)) {
      simulation.record(ratis.id, "leads term " + ratis.term);
      simulation.check(simulation.committed.stream().allMatch(ratis::has), "elected without a committed entry");
      ratis.leads = true;
      matches.clear();
      matchesTerm = ratis.term;
      ratis.appendConfiguration(voters.current(), voters.previous());
    }
  }

  private boolean enter(long term) {
    boolean later = term > ratis.term;
    if (later) {
      ratis.term = term;
      ratis.leads = false;
    }
    return later;
  }

  private void reconfigure() {
    SimulatedRatis.Voters now = ratis.voters(ratis.last());
    if (ratis.isReady() && ratis.configurations.lastKey() <= ratis.committed && now.previous().isEmpty()) {
      List<RaftPeer> next = simulation.members.stream().filter(member -> equals(member) || !simulation.oneIn(3))
          .map(member -> RaftPeer.newBuilder().setId(member.ratis.id).build()).toList();
      simulation.record(ratis.id, "configures " + next);
      ratis.appendConfiguration(next, now.current());
    }
  }

  private void propose() {
    if (ratis.leads && simulation.oneIn(4)) {
      knownTerm = ratis.term;
    }
    parts.appends.append(knownTerm, new byte[0]);
  }

  private void flush(long index) {
    if (index > ratis.flushed) {
      ratis.flushed = index;
      if (!ratis.afterFlush.getAsBoolean()) {
        ratisNotified = true;
      }
      while (!writes.isEmpty() && writes.firstKey() <= index) {
        Objects.requireNonNull(writes.pollFirstEntry()).getValue().complete(SUCCESS);
      }
    }
  }

  private void commitInRatis() {
    if (ratis.leads && ratisNotified) {
      ratisNotified = false;
      ratis.advanceCommit(committable());
      SimulatedRatis.Voters now = ratis.voters(ratis.last());
      if (!now.previous().isEmpty() && ratis.configurations.lastKey() <= ratis.committed && simulation.oneIn(2)) {
        ratis.appendConfiguration(now.current(), List.of());
        ratisNotified = true;
      }
    }
  }

  private long committable() {
    SimulatedRatis.Voters voters = ratis.voters(ratis.last());
    return LongStream.rangeClosed(ratis.committed + 1, ratis.flushed)
        .filter(index -> ratis.entry(index).getTerm() == ratis.term)
        .takeWhile(index -> voters.agree(voter -> voter.equals(ratis.id) || match(voter) >= index))
        .max().orElse(ratis.committed);
  }

  private void apply() {
    long due = ratis.committed;
    if (parts.applyLoop.applyCommitted()) {
      simulation.check(applied.get() >= due, "left a committed entry unapplied");
    } else if (applied.get() < ratis.committed) {
      applied.incrementAndGet(_ -> { }); // by Ratis
    }
  }

  private void applyDirectly(LogEntryProto entry) {
    simulation.record(ratis.id, "applies " + entry.getIndex());
    simulation.check(entry.getIndex() <= ratis.committed, "applied an uncommitted entry");
    simulation.check(entry.getIndex() == applied.get() + 1, "applied out of order");
    simulation.check(entry.hasStateMachineLogEntry(), "applied a configuration without Ratis");
    parts.appends.applied(entry.getIndex());
  }

  /** Sends all that the follower has not confirmed, so most entries arrive more than once. */
  private void replicate(SimulatedMember to) {
    if (ratis.leads && !equals(to) && match(to.ratis.id) < ratis.last()) {
      var entries = List.copyOf(ratis.entries.subList((int) match(to.ratis.id) + 1, ratis.entries.size()));
      long term = ratis.term;
      long commit = ratis.committed;
      to.post(() -> to.appendAsFollower(this, term, entries, commit));
    }
  }

  private void appendAsFollower(SimulatedMember leader, long term, List<LogEntryProto> entries, long commit) {
    enter(term);
    if (term < ratis.term) {
      long later = ratis.term;
      leader.post(() -> leader.enter(later));
      return;
    }
    List<LogEntryProto> missing = entries.stream().dropWhile(ratis::has).toList();
    if (!missing.isEmpty() && missing.getFirst().getIndex() <= ratis.last()) {
      on(Runner.LOG_WORKER, () -> flush(ratis.last())); // the worker truncates after its earlier writes
      if (running.contains(Runner.LOG_WORKER) || term != ratis.term) {
        return;
      }
      ratis.truncate(missing.getFirst().getIndex());
    }
    missing.forEach(ratis::append);
    LogEntryProto last = entries.getLast();
    ratis.advanceCommit(Math.min(commit, last.getIndex()));
    var written = missing.isEmpty() ? CompletableFuture.completedFuture(SUCCESS) // Ratis' bug
        : writes.computeIfAbsent(last.getIndex(), _ -> new CompletableFuture<>());
    var _ = parts.confirmations.afterFsync(written).thenRun(() -> {
      boolean durable = ratis.hasOnDisk(last);
      leader.post(() -> {
        simulation.check(durable, "confirmed before the fsync");
        leader.confirmed(ratis.id, term, last.getIndex());
      });
    });
  }

  private void confirmed(RaftPeerId follower, long term, long index) {
    if (term == matchesTerm && index > match(follower)) {
      matches.put(follower, index);
      boolean transfers = !ratis.transfer.isDone();
      if (parts.commits.confirmed(term, index)) {
        simulation.check(!transfers, "hid a response from a transfer");
      } else {
        ratisNotified = true;
      }
    }
  }

  private void post(Runnable message) {
    inbox.add(message);
    if (inbox.size() > INBOX_MAX || simulation.oneIn(10)) {
      inbox.remove(simulation.random.nextInt(inbox.size()));
    }
  }

  private void receive() {
    if (!inbox.isEmpty()) {
      inbox.remove(simulation.random.nextInt(inbox.size())).run();
    }
  }

  private long match(RaftPeerId follower) {
    return matches.getOrDefault(follower, -1L);
  }

  private TermIndex lastPosition() {
    return TermIndex.valueOf(ratis.entries.getLast());
  }
}

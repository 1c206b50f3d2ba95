package dev.keelson.raft.ratis;

import dev.keelson.base.time.Time;
import dev.keelson.raft.ReplicaDependencies;
import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.disk.LogFiles;
import dev.keelson.raft.leadership.Fitness;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.raft.leadership.StalledLogCheck;
import dev.keelson.raft.leadership.StepAside;
import dev.keelson.raft.membership.Configuration;
import dev.keelson.raft.membership.KnownMembers;
import dev.keelson.raft.membership.MemberRemoval;
import dev.keelson.raft.membership.MembershipReconciler;
import dev.keelson.raft.wire.Method;
import dev.keelson.raft.wire.Payload;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a replica's periodic work: it expires requests, reconciles members, and checks Ratis' log. Only the replica's
 * loop calls it, except for {@link #start} and {@link #stop}.
 */
final class ReplicaTicker {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaTicker.class);

  /** The precision of deadlines, and the longest delay in noticing a change of role that Ratis does not report. */
  private static final Duration TICK_PERIOD = Duration.ofMillis(250);

  /** Reveals a slow network within a minute, at about one probe a second in a cluster of three. */
  private static final Duration PROBE_PERIOD = Duration.ofSeconds(5);

  private final ReplicaParts parts;
  private final Transport transport;
  private final RatisNode node;
  final GroupControl group;
  final StepAside stepAside;
  private final KnownMembers knownMembers;
  private final MemberRemoval removal;
  private final MembershipReconciler reconciler;
  private final LivenessCheck livenessCheck;
  private final StalledLogCheck stalledLogCheck;
  private volatile boolean started;
  private List<Member> members = List.of();
  private Set<Long> removed = Set.of();

  ReplicaTicker(ReplicaSettings settings, ReplicaDependencies dependencies, Time time, ReplicaParts parts,
      LogFiles.Contents contents) {
    this.parts = parts;
    transport = parts.transport;
    node = parts.node;
    group = new GroupControl(parts, time, settings.electionTimeout());
    knownMembers = new KnownMembers(contents.origins(), settings.members());
    removal = new MemberRemoval(time, parts.selfId, transport.links, transport.listener, dependencies.listener());
    reconciler = new MembershipReconciler(transport.loop, time, parts.selfId, transport.links, group);
    livenessCheck = new LivenessCheck(time, transport.links, dependencies.faults());
    stalledLogCheck = new StalledLogCheck(time, settings.electionTimeout().multipliedBy(2));
    transport.listener.on(Method.REMEMBER,
        id -> CompletableFuture.completedFuture(Payload.of(knownMembers.respond(id))));
    stepAside = new StepAside(transport.loop, group, parts.selfId,
        2 + settings.electionTimeout().multipliedBy(2).dividedBy(TICK_PERIOD));
    transport.listener.on(Method.PROBE, query ->
        CompletableFuture.completedFuture(Payload.of(query.length == 1 ? fitness().toBytes() : query)));
    transport.links.whenRemoved(removal::reportRemoval);
  }

  /** Starts the timers. Ratis must be running. */
  void start() {
    started = true;
    transport.loop.post(this::tick);
    transport.loop.post(this::probe);
  }

  /** Updates the members of the cluster. Returns whether one was added, or has another address. */
  boolean setMembers(List<Member> now, Set<Long> removedIds) {
    boolean changed = !Transport.urls(members).entrySet().containsAll(Transport.urls(now).entrySet());
    members = List.copyOf(now);
    knownMembers.learn(now);
    removed = Set.copyOf(removedIds);
    transport.updateAddresses(now);
    reconcileMembers();
    return changed;
  }

  void stop() {
    transport.loop.post(() -> {
      livenessCheck.stop();
      parts.stop();
    });
  }

  private void tick() {
    parts.tick();
    finishInstall();
    transport.links.expireOverdue();
    reconcileMembers();
    node.pauseElectionsUnlessVoter();
    stepAside.tick();
    parts.participate(stepAside.participation());
    livenessCheck.tick(node.isAlive());
    if (leads()) {
      handOverIfLogStalls();
    } else {
      stalledLogCheck.reset();
    }
    transport.loop.after(TICK_PERIOD, this::tick);
  }

  /** Reports UNAVAILABLE until the start, because the peer port opens before the log does. */
  private Fitness fitness() {
    return started ? stepAside.fitness() : Fitness.UNAVAILABLE;
  }

  private void handOverIfLogStalls() {
    Set<Long> voters = node.configuration().voters();
    long localIndex = node.flushedIndex();
    long majorityIndex =
        StalledLogCheck.ofMajority(voters.size(), transport.appenders.matchIndexes(voters, group.electionTimeout()));
    if (stalledLogCheck.isStalled(localIndex, majorityIndex)) {
      LOG.warn("writes to the Raft log are stalled and other members are ahead; transferring leadership");
      var _ = group.handOver(voters).whenComplete((_, refused) -> LOG.info("leadership transferred: {}",
          refused == null));
    }
  }

  private void reconcileMembers() {
    Configuration now = node.configuration();
    removal.tick(now, removed);
    if (leads()) {
      reconciler.tick(now, members);
    }
  }

  private void probe() {
    transport.links.probe();
    transport.loop.after(PROBE_PERIOD, this::probe);
  }

  private void finishInstall() {
    try {
      node.finishInstall();
    } catch (IOException refused) {
      LOG.info("failed to finish installing the checkpoint; will retry: {}", refused.toString());
    }
  }

  private boolean leads() {
    return parts.leadership.memberRole() instanceof MemberRole.Leading;
  }
}

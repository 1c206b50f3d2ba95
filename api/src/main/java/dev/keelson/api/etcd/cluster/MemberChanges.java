package dev.keelson.api.etcd.cluster;

import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.member.MemberIds;
import dev.keelson.base.time.WallTime;
import dev.keelson.store.View;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.model.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Adds, removes and changes members, for both APIs. Thread-safe and non-blocking. */
public final class MemberChanges {
  /** A promotion returns once the new vote counts, so another member can then be removed. etcdctl waits 5 s. */
  private static final Duration VOTER_TIMEOUT = Duration.ofSeconds(4);

  private final Backend backend;
  private final ClusterFormat format;
  private final boolean strict;
  private final int learnersMax;
  private final WallTime time;
  private final Duration timeout;
  private final MajorityCheck check;

  /** If {@code strict}, refuses changes that would lose the majority. {@code timeout} is for leader queries. */
  public MemberChanges(
      Backend backend, ClusterFormat format, boolean strict, int learnersMax, WallTime time, Duration timeout) {
    this.backend = backend;
    this.format = format;
    this.strict = strict;
    this.learnersMax = learnersMax;
    this.time = time;
    this.timeout = timeout;
    this.check = new MajorityCheck(backend.headers().memberId(), backend.replica()::connectedFor);
  }

  /** Returns the member list from local state. */
  public CompletableFuture<List<Member>> list() {
    return backend.reads().serializable(() -> {
      try (View view = backend.store().view()) {
        return view.members();
      }
    });
  }

  /** {@code peerUrls} must be valid and sorted. As in etcd, the id depends on the time, so URLs can be reused. */
  public CompletableFuture<Outcome> add(List<String> peerUrls, boolean learner) {
    long unixSeconds = TimeUnit.NANOSECONDS.toSeconds(time.unixNanos());
    long id = MemberIds.member(peerUrls, Long.toString(unixSeconds));
    var member = new Member(id, "", peerUrls, List.of(), learner);
    return learner ? addLearner(member) : checkAndChange(id, new Command.AddMember(member), check::objectionToAdd);
  }

  /** Only a second learner needs the command with a limit, which the first release cannot read. */
  private CompletableFuture<Outcome> addLearner(Member member) {
    var tooMany = new Outcome.Refused(new Refusal.TooManyLearners());
    if (learnersMax == 0) {
      return CompletableFuture.completedFuture(tooMany);
    }
    return checkAndChange(member.id(), new Command.AddMember(member), check::objectionToGrow).thenCompose(outcome -> {
      if (!outcome.equals(tooMany) || learnersMax == Command.AddMember.DEFAULT_LEARNERS_MAX) {
        return CompletableFuture.completedFuture(outcome);
      }
      return format.require(DataFormat.THIRD).thenCompose(obstacle -> obstacle.isPresent()
          ? CompletableFuture.completedFuture(new Outcome.Unsupported("cannot add a second learner: " + obstacle.get()))
          : change(member.id(), new Command.AddMember(member, learnersMax)));
    });
  }

  public CompletableFuture<Outcome> remove(long id) {
    return checkAndChange(id, new Command.RemoveMember(id), members -> check.objectionToRemove(id, members));
  }

  /** Promotes a learner if it has nearly all of the log. */
  public CompletableFuture<Outcome> promote(long id) {
    return list().thenCompose(members -> {
      if (members.stream().noneMatch(member -> member.id() == id && member.learner())) {
        return change(id, new Command.PromoteMember(id)); // the store refuses it with the exact reason
      }
      return backend.replica().queryLeader(LearnerQueries.encodeQuery(id), timeout).thenCompose(response -> {
        if (!LearnerQueries.isReady(response)) {
          return CompletableFuture.completedFuture(new Outcome.NotInSync());
        }
        return checkAndChange(id, new Command.PromoteMember(id), check::objectionToPromote);
      });
    }).thenCompose(outcome -> outcome instanceof Outcome.Changed
        ? backend.replica().awaitVoter(id, VOTER_TIMEOUT).thenApply(_ -> outcome)
        : CompletableFuture.completedFuture(outcome));
  }

  public CompletableFuture<Outcome> updatePeerUrls(long id, List<String> peerUrls) {
    return change(id, new Command.ChangeMember(id, peerUrls));
  }

  /** Returns why {@link #add} would refuse. Checks only while this member knows no leader. */
  public CompletableFuture<Optional<Outcome>> objectionToAdd(boolean learner) {
    return withoutLeader(learner ? check::objectionToGrow : check::objectionToAdd);
  }

  /** Returns why {@link #remove} would refuse. Checks only while this member knows no leader. */
  public CompletableFuture<Optional<Outcome>> objectionToRemove(long id) {
    return withoutLeader(members -> check.objectionToRemove(id, members));
  }

  private CompletableFuture<Optional<Outcome>> withoutLeader(Function<List<Member>, Optional<Outcome>> objection) {
    return strict && backend.replica().status().leaderId() == 0
        ? list().thenApply(objection) : CompletableFuture.completedFuture(Optional.empty());
  }

  private CompletableFuture<Outcome> checkAndChange(
      long id, Command command, Function<List<Member>, Optional<Outcome>> objection) {
    if (!strict) {
      return change(id, command);
    }
    return list().thenCompose(members -> objection.apply(members)
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> change(id, command)));
  }

  private CompletableFuture<Outcome> change(long id, Command command) {
    return backend.proposals().submitRaw(command).thenApply(reply -> outcome(id, reply));
  }

  private static Outcome outcome(long id, Reply reply) {
    return switch (reply) {
      case Reply.Members(long _, var members) -> new Outcome.Changed(id, members);
      case Reply.Refused(long _, var refusal) -> new Outcome.Refused(refusal);
      case Reply.Put _, Reply.DeleteRange _, Reply.Range _, Reply.Txn _, Reply.LeaseGranted _, Reply.Alarms _,
          Reply.Done _, Reply.Tree _ ->
          throw new IllegalStateException("unexpected reply to a membership change: " + reply);
    };
  }
}

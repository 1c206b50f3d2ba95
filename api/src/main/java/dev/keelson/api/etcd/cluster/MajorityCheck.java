package dev.keelson.api.etcd.cluster;

import dev.keelson.store.model.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Checks whether a working majority would remain after a change of members (etcd's {@code --strict-reconfig-check}), as
 * this member sees it.
 *
 * @param connectedFor how long another member has been connected
 */
record MajorityCheck(long selfId, LongFunction<Optional<Duration>> connectedFor) {
  /** As etcd's HealthInterval: younger connections do not count as healthy. */
  private static final Duration HEALTHY_AFTER = Duration.ofSeconds(5);

  /** Returns why no voter may be added, or empty. */
  Optional<Outcome> objectionToAdd(List<Member> members) {
    List<Member> voters = voters(members);
    boolean firstOther = voters.size() == 1 && isStarted(voters.getFirst());
    if (!firstOther && started(voters) < majority(voters.size() + 1)) {
      return Optional.of(new Outcome.NotEnoughStarted());
    }
    return objectionToGrow(members);
  }

  /** Returns why no learner may be promoted, or empty. The learner is in sync, so it counts as started. */
  Optional<Outcome> objectionToPromote(List<Member> members) {
    List<Member> voters = voters(members);
    boolean enough = started(voters) + 1 >= majority(voters.size() + 1);
    return enough ? Optional.empty() : Optional.of(new Outcome.NotEnoughStarted());
  }

  /** Returns an objection unless the healthy voters alone are a majority of the enlarged cluster. */
  Optional<Outcome> objectionToGrow(List<Member> members) {
    List<Member> voters = voters(members);
    boolean enough = voters.size() == 1 || healthy(voters) >= majority(voters.size() + 1);
    return enough ? Optional.empty() : Optional.of(new Outcome.Unhealthy());
  }

  /** Returns why the member may not be removed, or empty. */
  Optional<Outcome> objectionToRemove(long id, List<Member> members) {
    if (members.stream().anyMatch(member -> member.id() == id && member.learner())) {
      return Optional.empty();
    }
    List<Member> voters = voters(members);
    List<Member> rest = voters.stream().filter(member -> member.id() != id).toList();
    if (started(rest) < majority(rest.size())) {
      return Optional.of(new Outcome.NotEnoughStarted());
    }
    if (id != selfId && connectedFor.apply(id).isEmpty()) {
      return Optional.empty(); // a disconnected member does not count
    }
    boolean enough = healthy(voters) - 1 >= 1 + (voters.size() - 2) / 2;
    return enough ? Optional.empty() : Optional.of(new Outcome.Unhealthy());
  }

  private long healthy(List<Member> voters) {
    return voters.stream().filter(member -> member.id() == selfId || connectedFor.apply(member.id())
        .filter(duration -> duration.compareTo(HEALTHY_AFTER) >= 0).isPresent()).count();
  }

  private static List<Member> voters(List<Member> members) {
    return members.stream().filter(member -> !member.learner()).toList();
  }

  private static long started(List<Member> members) {
    return members.stream().filter(MajorityCheck::isStarted).count();
  }

  /** etcd decides by the name, which a member publishes when it starts. */
  private static boolean isStarted(Member member) {
    return !member.name().isEmpty();
  }

  private static int majority(int size) {
    return size / 2 + 1;
  }
}

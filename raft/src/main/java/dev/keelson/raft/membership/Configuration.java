package dev.keelson.raft.membership;

import dev.keelson.store.model.Member;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The Raft configuration: the voters, and the learners, which receive the log but do not vote.
 *
 * @param settled false during joint consensus (Raft §4.3); the sets are then those of the new configuration
 */
public record Configuration(Set<Long> voters, Set<Long> learners, boolean settled) {
  public Configuration {
    voters = Set.copyOf(voters);
    learners = Set.copyOf(learners);
  }

  boolean has(long memberId) {
    return voters.contains(memberId) || learners.contains(memberId);
  }

  /**
   * Returns the next step towards the list of members. First removed members and promoted learners leave, then one
   * running member joins. Members join one at a time, so that a slow new member does not delay others.
   *
   * <p>A promoted learner leaves and joins again as a voter, because Ratis cannot elect a leader while the same member
   * is a learner in the old configuration and a voter in the new one.
   *
   * <p>Voters leave one at a time. A new leader of Ratis adopts the new voters without committing a joint
   * configuration first, which is safe only if every majority of the old voters overlaps every majority of the new.
   *
   * @param running running members outside of the configuration
   * @param responding the voters that have responded to the leader recently
   * @return this one if there is nothing to do
   */
  Configuration nextStep(Collection<Member> members, Set<Long> running, long leader, Set<Long> responding) {
    Set<Long> wanted = members.stream().map(Member::id).collect(Collectors.toSet());
    Set<Long> learning = members.stream().filter(Member::learner).map(Member::id).collect(Collectors.toSet());
    Configuration fewer = new Configuration(
        withoutOneUnwanted(wanted, leader, responding), intersection(learners, learning), settled);
    if (!fewer.equals(this)) {
      return fewer;
    }
    for (Member member : members) {
      if (!has(member.id()) && running.contains(member.id())) {
        return with(member);
      }
    }
    return this;
  }

  /** Silent voters leave first, so that a majority keeps running. The leader leaves last. The last voters stay. */
  private Set<Long> withoutOneUnwanted(Set<Long> wanted, long leader, Set<Long> responding) {
    Set<Long> rest = new TreeSet<>(voters);
    if (!Collections.disjoint(voters, wanted)) {
      voters.stream().filter(id -> !wanted.contains(id))
          .min(Comparator.<Long, Boolean>comparing(id -> id == leader).thenComparing(responding::contains))
          .ifPresent(rest::remove);
    }
    return rest;
  }

  private Configuration with(Member member) {
    Set<Long> nextVoters = new TreeSet<>(voters);
    Set<Long> nextLearners = new TreeSet<>(learners);
    (member.learner() ? nextLearners : nextVoters).add(member.id());
    return new Configuration(nextVoters, nextLearners, settled);
  }

  private static Set<Long> intersection(Set<Long> one, Set<Long> other) {
    Set<Long> both = new TreeSet<>(one);
    both.retainAll(other);
    return both;
  }
}

package dev.keelson.raft.membership;

import dev.keelson.store.model.Member;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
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
   * @param matchIndex the last index that a follower is known to have
   * @return this one if there is nothing to do
   */
  Configuration nextStep(Collection<Member> members, Set<Long> running, long leader, LongUnaryOperator matchIndex) {
    Set<Long> wanted = members.stream().map(Member::id).collect(Collectors.toSet());
    Set<Long> learning = members.stream().filter(Member::learner).map(Member::id).collect(Collectors.toSet());
    Configuration fewer = new Configuration(
        withoutOneUnwanted(wanted, leader, matchIndex), intersection(learners, learning), settled);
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

  /**
   * The voter that is furthest behind leaves first, so the majority that has just committed the removal remains one.
   * The time of the last response would not do: a voter may have died a moment ago. The leader leaves last. The last
   * voters stay.
   */
  private Set<Long> withoutOneUnwanted(Set<Long> wanted, long leader, LongUnaryOperator matchIndex) {
    Set<Long> rest = new TreeSet<>(voters);
    if (!Collections.disjoint(voters, wanted)) {
      voters.stream().filter(id -> !wanted.contains(id))
          .min(Comparator.<Long, Boolean>comparing(id -> id == leader).thenComparingLong(matchIndex::applyAsLong))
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

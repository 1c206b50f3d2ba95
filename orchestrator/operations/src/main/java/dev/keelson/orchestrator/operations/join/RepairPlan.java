package dev.keelson.orchestrator.operations.join;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.orchestrator.operations.join.AdmissionPlan.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a damaged member may be replaced by a new one.
 *
 * @param healthy ids of the members that respond, follow a leader and have found no damage
 * @param repairs the repairs that the cluster has allowed before
 */
record RepairPlan(List<LocalMember> members, Set<Long> healthy, List<Repair> repairs, int learnersMax, Instant now) {
  private static final Duration WINDOW = Duration.ofHours(24);
  private static final int REPAIRS_IN_WINDOW_MAX = 2;
  /** How long an unfinished repair blocks other repairs; its server may have died. */
  private static final Duration REPAIR_TIMEOUT = Duration.ofHours(1);

  /** An allowed repair. It is stored before the member is removed, which distinguishes it from a manual removal. */
  record Repair(long member, String name, List<String> peerUrls, long unixMillis) {}

  RepairResponse decide(long id) {
    return repairOf(id).map(this::decide)
        .orElseGet(() -> RepairResponse.refused("its member has been removed from the cluster"));
  }

  private RepairResponse decide(Repair repair) {
    if (repair.name().isEmpty()) {
      return RepairResponse.refused("its member has never finished starting");
    }
    if (others(repair, WINDOW).filter(other -> other.name().equals(repair.name())).count() >= REPAIRS_IN_WINDOW_MAX) {
      return RepairResponse.refused("it has been repaired " + REPAIRS_IN_WINDOW_MAX + " times within "
          + WINDOW.toHours() + " hours; check its disk and memory");
    }
    long voters = voters().count();
    long confirming = voters().filter(voter -> voter.id() != repair.member() && healthy.contains(voter.id())).count();
    if (confirming <= voters / 2) {
      return RepairResponse.later("only " + confirming + " of " + voters + " voting members are healthy, and "
          + (voters / 2 + 1) + " are needed");
    }
    var unfinished = others(repair, REPAIR_TIMEOUT).filter(other -> !other.name().equals(repair.name()))
        .filter(other -> voters().noneMatch(voter -> voter.name().equals(other.name()) && voter.id() != other.member()))
        .findFirst();
    if (unfinished.isPresent()) {
      return RepairResponse.later("the repair of " + unfinished.get().name() + " has not finished");
    }
    // The member is not removed unless its successor would be admitted.
    var rest = members.stream().filter(member -> member.id() != repair.member()).toList();
    return switch (new AdmissionPlan(rest, healthy, Set.of(), learnersMax).next(repair.name(), repair.peerUrls())) {
      case Step.Refuse(String sentence) -> RepairResponse.refused(sentence);
      case Step.Wait(String reason) -> RepairResponse.later(reason);
      case Step.AddLearner _, Step.RemoveLearner _ -> RepairResponse.SAFE;
    };
  }

  /** Returns a new repair for a current member, or the recorded repair that removed a former one. */
  Optional<Repair> repairOf(long id) {
    return members.stream().filter(member -> member.id() == id).findFirst()
        .map(member -> new Repair(id, member.name(), member.peerUrls(), now.toEpochMilli()))
        .or(() -> within(WINDOW).filter(repair -> repair.member() == id).findFirst());
  }

  /** The repairs to remember once this one is allowed. */
  List<Repair> with(Repair repair) {
    return Stream.concat(others(repair, WINDOW), Stream.of(repair)).toList();
  }

  private Stream<Repair> others(Repair repair, Duration age) {
    return within(age).filter(other -> other.member() != repair.member());
  }

  private Stream<Repair> within(Duration age) {
    return repairs.stream().filter(repair -> Math.abs(now.toEpochMilli() - repair.unixMillis()) < age.toMillis());
  }

  private Stream<LocalMember> voters() {
    return members.stream().filter(member -> !member.learner());
  }
}

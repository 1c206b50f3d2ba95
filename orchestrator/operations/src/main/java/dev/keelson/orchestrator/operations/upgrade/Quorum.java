package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.status.MemberHealth;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides from the members' health whether the cluster can spare a machine for a restart.
 *
 * @param singleCopies lists the replicated claims that have only one current copy
 */
record Quorum(List<MemberHealth> members, Supplier<List<ObjectKey>> singleCopies) {
  Quorum(List<MemberHealth> members) {
    this(members, List::of);
  }

  /** Like {@link #obstacle}, for a step that has not begun. */
  Optional<String> obstacleToStart(Machine machine) {
    return obstacle(machine).or(() -> singleCopies.get().stream().findFirst()
        .map(claim -> "claim " + claim + " has only one current copy; see \"keelson volumes\""));
  }

  Optional<MemberHealth> find(Machine machine) {
    return members.stream().filter(each -> each.member().id().equals(machine.member())).findFirst();
  }

  /** Returns the member that has replaced a removed one under the same name. */
  Optional<Machine> successor(Machine machine) {
    return machine.role() == Machine.Role.NODE || find(machine).isPresent() ? Optional.empty()
        : members.stream().map(Machine::of).filter(each -> each.name().equals(machine.name())).findFirst();
  }

  /** A learner has no name until it has started, so it may be the successor of any member. */
  boolean hasLearner() {
    return members.stream().anyMatch(each -> each.member().isLearner());
  }

  /** Returns why a machine must not restart now. A cluster's only server may: there is no other way to upgrade it. */
  Optional<String> obstacle(Machine machine) {
    var voters = members.stream().filter(each -> !each.member().isLearner()).toList();
    var others = voters.stream().filter(each -> !each.member().id().equals(machine.member())).toList();
    if (others.isEmpty() || others.size() == voters.size()
        || others.stream().filter(MemberHealth::isHealthy).count() > voters.size() / 2) {
      return Optional.empty();
    }
    return Optional.of("a restart of " + machine.name() + " would cost the quorum, because " + (voters.size() == 2
        ? "the cluster has two voting members; add a third server or a witness, or upgrade the two by hand"
        : others.stream().filter(each -> !each.isHealthy())
            .map(each -> each.member().name() + " is not healthy (" + each.state() + ")")
            .collect(Collectors.joining(" and ", "", "; see \"keelson status\""))));
  }
}

package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.orchestrator.operations.status.MemberHealth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides whether the cluster can spare a machine for a restart. */
record Quorum(List<MemberHealth> members) {
  /** Empty if it can. A cluster's only server may restart, because there is no other way to upgrade it. */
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

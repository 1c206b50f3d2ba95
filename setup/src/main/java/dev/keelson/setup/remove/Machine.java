package dev.keelson.setup.remove;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.status.ClusterMember;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The Node and the member of one machine. It may have either, or neither. */
record Machine(Optional<Node> node, Optional<ClusterMember> member) {
  /** Finds a machine by node name, member name or member ID. The address links a node and member named differently. */
  static Machine find(String name, List<Node> nodes, List<ClusterMember> members) {
    var named = members.stream().filter(member -> member.name().equals(name) || member.id().equals(name)).toList();
    if (named.size() > 1) {
      throw new UserError("several members have the name " + name + "; give one of their ids instead: "
          + named.stream().map(each -> each.id() + " (" + each.address() + ")").collect(Collectors.joining(", ")));
    }
    var member = only(named);
    var node = nodes.stream().filter(each -> each.name().equals(name)).findFirst();
    if (node.isPresent() && member.isEmpty()) {
      return new Machine(node, only(members.stream().filter(each -> isOn(each, node.get(), nodes, members)).toList()));
    }
    return new Machine(node.or(() -> member.flatMap(found ->
        only(nodes.stream().filter(each -> isOn(found, each, nodes, members)).toList()))), member);
  }

  private static boolean isOn(ClusterMember member, Node node, List<Node> nodes, List<ClusterMember> members) {
    var address = member.address();
    if (address.startsWith("127.") || address.equals("::1")
        || node.status().addresses().stream() // machines behind one router share their ExternalIP
            .noneMatch(each -> each.address().equals(address)
                && (!each.type().equals("ExternalIP") || member.name().equals(node.name())))) {
      return false;
    }
    // A member and a node with the same name belong together, and to nothing else.
    return member.name().equals(node.name())
        || (nodes.stream().noneMatch(each -> each.name().equals(member.name()))
            && members.stream().noneMatch(each -> each.name().equals(node.name())));
  }

  private static <T> Optional<T> only(List<T> candidates) {
    return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
  }

  /** Throws if the other members could not go on without this one. */
  void checkQuorum(List<ClusterMember> members) {
    var leaving = member.filter(each -> !each.isLearner());
    if (leaving.isEmpty()) {
      return;
    }
    var name = leaving.get().name();
    var rest = members.stream().filter(each -> !each.isLearner() && !each.id().equals(leaving.get().id())).toList();
    if (rest.stream().allMatch(ClusterMember::isWitness)) {
      throw new UserError(name + " is the last server; add another one first, or delete the cluster with"
          + " \"keelson reset\" on that machine");
    }
    var down = rest.stream().filter(each -> !each.responds()).map(ClusterMember::name).toList();
    if (rest.size() - down.size() <= rest.size() / 2) {
      throw new UserError("without " + name + " the cluster would lose its quorum, because " + String.join(", ", down)
          + (down.size() == 1 ? " does" : " do") + " not respond; start or remove " + down.getFirst() + " first");
    }
  }
}

package dev.keelson.agent.node;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The health of a node, and what it stores. Called every few seconds, so it must return immediately. */
public interface NodeHealth {
  /** Of a node that has no troubles and keeps nothing. */
  NodeHealth WELL = new NodeHealth() {
    @Override
    public List<String> problems() {
      return List.of();
    }

    @Override
    public Set<Pressure> pressures() {
      return Set.of();
    }

    @Override
    public List<NodeImage> images() {
      return List.of();
    }
  };

  /** Why no pod can run here now, for people; none when the node is ready. */
  List<String> problems();

  /** Those problems that the agent's tests of its own parts have found; absent on a node that has no such tests. */
  default Optional<List<String>> failures() {
    return Optional.empty();
  }

  Set<Pressure> pressures();

  /** All that are here, in any order: the largest are reported. */
  List<NodeImage> images();

  default List<HandlerFeatures> runtimeHandlers() {
    return List.of();
  }

  /** Whether the runtime supports {@code supplementalGroupsPolicy}; empty if it has not said so yet. */
  default Optional<Boolean> hasGroupsPolicy() {
    return Optional.empty();
  }
}

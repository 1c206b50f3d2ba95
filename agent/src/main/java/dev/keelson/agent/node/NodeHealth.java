package dev.keelson.agent.node;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Supplies a node's health and images. Heartbeat workers call it every few seconds, so it must not block. */
public interface NodeHealth {
  /** A node without problems and without images. */
  NodeHealth HEALTHY = new NodeHealth() {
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

  /** Returns messages that say why the node is not ready; none if it is ready. */
  List<String> problems();

  /** Returns the failures that the agent's self-tests have found; empty on a node that has no such tests. */
  default Optional<List<String>> failures() {
    return Optional.empty();
  }

  Set<Pressure> pressures();

  /** Returns all images on the node, in any order; only the largest are reported. */
  List<NodeImage> images();

  default List<HandlerFeatures> runtimeHandlers() {
    return List.of();
  }

  /** Whether the runtime supports {@code supplementalGroupsPolicy}; empty if it has not said so yet. */
  default Optional<Boolean> hasGroupsPolicy() {
    return Optional.empty();
  }
}

package dev.keelson.agent.runtime;

import java.util.HashMap;
import java.util.Map;

/** Whether a pod has a sandbox in the runtime. */
sealed interface SandboxState {
  /** The sandbox has not been created yet, or it was lost or removed. */
  record Absent() implements SandboxState {}

  /**
   * The sandbox was created by this agent or an earlier one.
   *
   * @param found the ids of containers that an earlier agent started and this one has not adopted, by name
   */
  record Present(String id, Map<String, String> found) implements SandboxState {
    public Present {
      found = Map.copyOf(found);
    }

    Present with(String name, String containerId) {
      var more = new HashMap<>(found);
      more.put(name, containerId);
      return new Present(id, more);
    }

    Present without(String name) {
      var rest = new HashMap<>(found);
      rest.remove(name);
      return new Present(id, rest);
    }
  }
}

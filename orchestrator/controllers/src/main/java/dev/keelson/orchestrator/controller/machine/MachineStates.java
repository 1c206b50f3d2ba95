package dev.keelson.orchestrator.controller.machine;

import java.util.Optional;
import java.util.function.Consumer;

/** What this server knows about the machines of nodes. Thread-safe, and never blocks. */
public interface MachineStates {
  Optional<LossDetector.Loss> loss(String node);

  /** Whether the machine has stopped answering this server, confirmed or not. */
  boolean isSilent(String node);

  /** Records that the node's agent has written to the API. */
  void heartbeat(String node);

  /**
   * Replaces the listener, which gets the name of each lost node repeatedly: at first about once a second. The caller
   * reports all heartbeats from now on.
   */
  void onLoss(Consumer<String> listener);
}

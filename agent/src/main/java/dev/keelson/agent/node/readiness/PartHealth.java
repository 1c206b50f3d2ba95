package dev.keelson.agent.node.readiness;

/**
 * Receives reports on whether one part of the agent can do its work. Report only failures that affect the whole node: a
 * failure of one pod or Service is an event of that object. Thread-safe; the methods do not block.
 */
public interface PartHealth {
  /** Discards the reports of a part that runs without a node, as in tests. */
  PartHealth IGNORED = new PartHealth() {
    @Override
    public void failing(String cause) {}

    @Override
    public void working() {}
  };

  /** Makes the node NotReady, with the cause in the condition's message, until {@link #working} is called. */
  void failing(String cause);

  /** Withdraws the failure, if there is one. Cheap enough to call after every success. */
  void working();
}

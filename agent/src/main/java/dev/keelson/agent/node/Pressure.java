package dev.keelson.agent.node;

/** The resources that a node can run short of, with kubelet's names, in the order of the node's conditions. */
public enum Pressure {
  MEMORY("MemoryPressure", "KubeletHasInsufficientMemory", "kubelet has insufficient memory available",
      "KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
  DISK("DiskPressure", "KubeletHasDiskPressure", "kubelet has disk pressure",
      "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
  PID("PIDPressure", "KubeletHasInsufficientPID", "kubelet has insufficient PID available",
      "KubeletHasSufficientPID", "kubelet has sufficient PID available");

  private final String condition;
  private final String shortReason;
  private final String shortMessage;
  private final String enoughReason;
  private final String enoughMessage;

  Pressure(String condition, String shortReason, String shortMessage, String enoughReason, String enoughMessage) {
    this.condition = condition;
    this.shortReason = shortReason;
    this.shortMessage = shortMessage;
    this.enoughReason = enoughReason;
    this.enoughMessage = enoughMessage;
  }

  /** Returns the type of the node's condition. */
  public String condition() {
    return condition;
  }

  Condition condition(boolean isShort) {
    return isShort
        ? new Condition(condition, "True", shortReason, shortMessage)
        : new Condition(condition, "False", enoughReason, enoughMessage);
  }
}

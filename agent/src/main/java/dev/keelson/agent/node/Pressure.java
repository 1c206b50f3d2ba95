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
  private final String pressureReason;
  private final String pressureMessage;
  private final String enoughReason;
  private final String enoughMessage;

  Pressure(String condition, String pressureReason, String pressureMessage, String enoughReason, String enoughMessage) {
    this.condition = condition;
    this.pressureReason = pressureReason;
    this.pressureMessage = pressureMessage;
    this.enoughReason = enoughReason;
    this.enoughMessage = enoughMessage;
  }

  /** Returns the type of the node's condition. */
  public String condition() {
    return condition;
  }

  Condition condition(boolean underPressure) {
    return underPressure
        ? new Condition(condition, "True", pressureReason, pressureMessage)
        : new Condition(condition, "False", enoughReason, enoughMessage);
  }
}

package dev.keelson.agent.node.machine;

/** The available amount and the capacity of a resource. A capacity of 0 means no limit. */
public record Capacity(long available, long capacity) {
  public long used() {
    return capacity - available;
  }
}

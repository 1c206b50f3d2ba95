package dev.keelson.agent.node.machine;

/**
 * The capacity and the available amount of a resource.
 *
 * @param capacity 0 when it has no limit
 */
public record Capacity(long available, long capacity) {
  public long used() {
    return capacity - available;
  }
}

package dev.keelson.agent.eviction;

import java.util.Map;

/**
 * How much of one resource a pod uses.
 *
 * @param total the pod's usage, including what belongs to no container
 * @param byContainer the usage by container name
 */
record Consumption(long total, Map<String, Long> byContainer) {
  Consumption {
    byContainer = Map.copyOf(byContainer);
  }
}

package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.orchestrator.object.ObjectKey;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The desired plans of all services, and which of them have changed.
 *
 * @param services the plans of each service
 * @param former the plans that the kernel has for each changed service; an empty list for a new service
 * @param restIsWritten whether the kernel has the rules of all other services; false at first, after a failure, and
 *     after the {@link NodeLocation} has changed
 */
public record PlanChange(NodeLocation place, SortedMap<ObjectKey, List<PortPlan>> services,
    SortedMap<ObjectKey, List<PortPlan>> former, boolean restIsWritten) {
  /** Returns the new plans of the services that have changed. */
  SortedMap<ObjectKey, List<PortPlan>> next() {
    var next = new TreeMap<ObjectKey, List<PortPlan>>();
    former.keySet().forEach(key -> next.put(key, services.getOrDefault(key, List.of())));
    return next;
  }

  /** Whether there may be rules to write for this family. A node may have no IPv6 at all. */
  boolean concerns(Family family) {
    return family == Family.IPV4 || concerns(flat(restIsWritten ? next() : services), family);
  }

  static boolean concerns(List<PortPlan> plans, Family family) {
    return family == Family.IPV4 || plans.stream().anyMatch(plan -> plan.family() == family);
  }

  static List<PortPlan> flat(Map<ObjectKey, List<PortPlan>> plans) {
    return plans.values().stream().flatMap(Collection::stream).toList();
  }
}

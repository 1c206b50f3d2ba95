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
 * What the kernel is to do, and what of that is new.
 *
 * @param services the plans of each
 * @param former those that the kernel has, of services whose plans are others now; empty for a new service
 * @param restIsWritten whether the kernel has the rules of all other services; not at first, after a failure, and when
 *     the node is elsewhere
 */
public record PlanChange(NodeLocation place, SortedMap<ObjectKey, List<PortPlan>> services,
    SortedMap<ObjectKey, List<PortPlan>> former, boolean restIsWritten) {
  /** The present plans of the services that have changed. */
  SortedMap<ObjectKey, List<PortPlan>> next() {
    var next = new TreeMap<ObjectKey, List<PortPlan>>();
    former.keySet().forEach(key -> next.put(key, services.getOrDefault(key, List.of())));
    return next;
  }

  /** Whether there may be something to write for such addresses, of which the node may have none at all. */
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

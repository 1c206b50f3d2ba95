package dev.keelson.orchestrator.program.controllers;

import dev.keelson.orchestrator.controller.balancer.AddressPool;
import dev.keelson.orchestrator.object.ClusterNetwork;
import java.util.List;
import java.util.Optional;

/**
 * Settings of the controllers.
 *
 * @param controllers as {@code --controllers}: {@code *} for all, {@code foo} for one, {@code -foo} for all but one
 * @param clusterCidr addresses of pods, of which each node gets a part; empty for none
 * @param serviceRanges addresses of services, which no node gets; empty if they are not known
 * @param balancers addresses for services of type LoadBalancer; empty for none
 * @param network the network settings for the agents of all nodes
 * @param keys what signs certificates and tokens
 * @param forceDetach whether volumes are detached from nodes that are not ready, after a timeout
 */
public record ControllerSettings(List<String> controllers, Optional<String> clusterCidr, String serviceRanges,
    Optional<AddressPool> balancers, ClusterNetwork network, ControllerKeys keys, boolean forceDetach) {
  public ControllerSettings {
    controllers = List.copyOf(controllers);
  }

  boolean isEnabled(String name) {
    if (controllers.contains("-" + name)) {
      return false;
    }
    return controllers.contains("*") || controllers.contains(name);
  }
}

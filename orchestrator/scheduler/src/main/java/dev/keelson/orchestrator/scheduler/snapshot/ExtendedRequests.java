package dev.keelson.orchestrator.scheduler.snapshot;

import java.util.List;

/**
 * What the containers of a pod request of extended resources, which a DeviceClass may provide.
 *
 * @param items in the order in which their containers start
 * @param claim the ResourceClaim that the pod's status names for them; empty for none
 */
public record ExtendedRequests(List<Item> items, String claim) {
  public static final ExtendedRequests NONE = new ExtendedRequests(List.of(), "");

  /**
   * One container's request for one resource.
   *
   * @param position of the container among the init containers and the main ones
   * @param stays false for an init container that has exited when the next container starts
   */
  public record Item(String container, int position, boolean stays, String resource, long count) {}
}

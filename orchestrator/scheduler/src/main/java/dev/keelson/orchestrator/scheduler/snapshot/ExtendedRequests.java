package dev.keelson.orchestrator.scheduler.snapshot;

import java.util.List;

/**
 * The requests of a pod's containers for extended resources, which a DeviceClass may provide.
 *
 * @param items the requests, in the order in which their containers start
 * @param claim the ResourceClaim that the pod's status names for them; empty for none
 */
public record ExtendedRequests(List<Item> items, String claim) {
  public static final ExtendedRequests NONE = new ExtendedRequests(List.of(), "");

  /**
   * One container's request for one resource.
   *
   * @param position the container's index, counting init containers first
   * @param stays false for an init container that has exited when the next container starts
   */
  public record Item(String container, int position, boolean stays, String resource, long count) {}
}

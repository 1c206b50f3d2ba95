package dev.keelson.orchestrator.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.types.meta.v1.APIResourceList;

/**
 * An API group and version that another server serves.
 *
 * @param priority its place in discovery
 * @param resources the server's APIResourceList; missing while the server is unavailable
 */
public record AggregatedVersion(GroupVersion version, Priority priority, JsonNode resources) {
  /** Whether the server's resources are known. */
  public boolean isCurrent() {
    return APIResourceList.of(resources).resources().json().isArray();
  }
}

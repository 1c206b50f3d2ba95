package dev.keelson.orchestrator.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.types.meta.v1.APIResourceList;

/**
 * An API group and version that another server serves.
 *
 * @param priority its place in discovery
 * @param resources what its server says (APIResourceList); missing while it says nothing
 */
public record AggregatedVersion(GroupVersion version, Priority priority, JsonNode resources) {
  /** Whether it is known what is served. */
  public boolean isCurrent() {
    return APIResourceList.of(resources).resources().json().isArray();
  }
}

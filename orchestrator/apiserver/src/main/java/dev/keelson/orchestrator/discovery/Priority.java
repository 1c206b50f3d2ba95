package dev.keelson.orchestrator.discovery;

import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.apiregistration.v1.APIServiceSpec;

/**
 * The place of a version in discovery; higher numbers come first, and clients prefer what comes first.
 *
 * @param group the group's priority, unless another of its versions has a higher one (groupPriorityMinimum)
 * @param version the priority within the group (versionPriority)
 */
public record Priority(int group, int version) {
  private static final Priority CUSTOM = new Priority(1_000, 100);
  private static final int GROUP_MAX = 18_000;
  private static final int GROUP_STEP = 100;
  private static final int VERSION_MAX = 15;

  public static Priority of(APIServiceSpec spec) {
    return new Priority(spec.groupPriorityMinimum(), spec.versionPriority());
  }

  /** Returns the priority of a locally served version. Built-in versions keep the order of the registry. */
  public static Priority of(GroupVersion version, Registry registry) {
    if (registry.of(version).stream().allMatch(Resource::isCustom)) {
      return CUSTOM;
    }
    return new Priority(GROUP_MAX - GROUP_STEP * (registry.groups().indexOf(version.group()) + 1),
        VERSION_MAX - registry.versions(version.group()).indexOf(version));
  }
}

package dev.keelson.orchestrator.controller.history;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.types.meta.v1.LabelSelector;

/**
 * The fields of a DaemonSet or StatefulSet that its revisions depend on.
 *
 * @param collisions the number of hash collisions so far
 */
public record RevisionOwner(ApiObject object, LabelSelector selector, PodTemplateSpec template, int collisions) {
  public static RevisionOwner of(DaemonSet set) {
    return new RevisionOwner(
        set, set.spec().selector(), set.spec().template(), set.status().collisionCount().orElse(0));
  }

  public static RevisionOwner of(StatefulSet set) {
    return new RevisionOwner(
        set, set.spec().selector(), set.spec().template(), set.status().collisionCount().orElse(0));
  }
}

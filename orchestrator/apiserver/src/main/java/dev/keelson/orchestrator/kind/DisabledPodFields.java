package dev.keelson.orchestrator.kind;

import static dev.keelson.orchestrator.release.Feature.CONTAINER_RESTART_RULES;
import static dev.keelson.orchestrator.release.Feature.DRA_EXTENDED_RESOURCE;
import static dev.keelson.orchestrator.release.Feature.DYNAMIC_RESOURCE_ALLOCATION;
import static dev.keelson.orchestrator.release.Feature.ENV_FILES;
import static dev.keelson.orchestrator.release.Feature.HOSTNAME_OVERRIDE;
import static dev.keelson.orchestrator.release.Feature.IMAGE_VOLUME;
import static dev.keelson.orchestrator.release.Feature.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING;
import static dev.keelson.orchestrator.release.Feature.IN_PLACE_POD_VERTICAL_SCALING;
import static dev.keelson.orchestrator.release.Feature.POD_LEVEL_RESOURCES;
import static dev.keelson.orchestrator.release.Feature.POD_OBSERVED_GENERATION_TRACKING;
import static dev.keelson.orchestrator.release.Feature.RESOURCE_HEALTH_STATUS;
import static dev.keelson.orchestrator.release.Feature.SELINUX_CHANGE_POLICY;
import static dev.keelson.orchestrator.release.Feature.SUPPLEMENTAL_GROUPS_POLICY;
import static dev.keelson.orchestrator.release.Feature.USER_NAMESPACES_SUPPORT;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.EnvVarSource;
import dev.keelson.orchestrator.types.core.v1.Lifecycle;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodSecurityContext;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.core.v1.ResourceRequirements;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.core.v1.VolumeMountStatus;
import dev.keelson.orchestrator.types.core.v1.VolumeProjection;
import dev.keelson.orchestrator.view.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link DisabledFields} for the spec and status of pods. A pod that already has a field anywhere keeps it.
 *
 * <p>{@code procMount} is kept in 1.32 too: the agent implements it.
 */
final class DisabledPodFields {
  /** Stands for a feature that no supported release turns on by default. */
  private static final @Nullable Feature ALPHA = null;

  /** A field behind a feature gate. {@code owners} finds the structs in a spec or status that may have it. */
  private record Gated<T>(@Nullable Feature feature, Function<T, List<? extends View>> owners, String field) {
    void drop(T now, T old, Release release) {
      if (feature != null && release.has(feature)) {
        return;
      }
      for (var owner : owners.apply(now)) {
        if (owner.json().has(field) && owners.apply(old).stream().noneMatch(each -> each.json().has(field))) {
          owner.tree().remove(field);
        }
      }
    }
  }

  private static final List<Gated<PodSpec>> SPEC_FIELDS = List.of(
      new Gated<>(IN_PLACE_POD_VERTICAL_SCALING, Containers::all, Container.RESIZE_POLICY_FIELD),
      new Gated<>(USER_NAMESPACES_SUPPORT, List::of, PodSpec.HOST_USERS_FIELD),
      new Gated<>(SUPPLEMENTAL_GROUPS_POLICY, spec -> List.of(spec.securityContext()),
          PodSecurityContext.SUPPLEMENTAL_GROUPS_POLICY_FIELD),
      new Gated<>(SELINUX_CHANGE_POLICY, spec -> List.of(spec.securityContext()),
          PodSecurityContext.SE_LINUX_CHANGE_POLICY_FIELD),
      new Gated<>(POD_LEVEL_RESOURCES, List::of, PodSpec.RESOURCES_FIELD),
      new Gated<>(DYNAMIC_RESOURCE_ALLOCATION, List::of, PodSpec.RESOURCE_CLAIMS_FIELD),
      new Gated<>(DYNAMIC_RESOURCE_ALLOCATION, spec -> flatten(Containers.all(spec), each -> List.of(each.resources())),
          ResourceRequirements.CLAIMS_FIELD),
      new Gated<>(CONTAINER_RESTART_RULES, Containers::all, Container.RESTART_POLICY_RULES_FIELD),
      new Gated<>(ENV_FILES, DisabledPodFields::variableSources, EnvVarSource.FILE_KEY_REF_FIELD),
      new Gated<>(HOSTNAME_OVERRIDE, List::of, PodSpec.HOSTNAME_OVERRIDE_FIELD),
      new Gated<>(ALPHA, List::of, PodSpec.SCHEDULING_GROUP_FIELD),
      new Gated<>(ALPHA, DisabledPodFields::lifecycles, Lifecycle.STOP_SIGNAL_FIELD),
      new Gated<>(ALPHA, DisabledPodFields::projections, VolumeProjection.CLUSTER_TRUST_BUNDLE_FIELD),
      new Gated<>(ALPHA, DisabledPodFields::projections, VolumeProjection.POD_CERTIFICATE_FIELD));

  private static final List<Gated<PodStatus>> STATUS_FIELDS = List.of(
      new Gated<>(IN_PLACE_POD_VERTICAL_SCALING, List::of, PodStatus.RESIZE_FIELD),
      new Gated<>(IN_PLACE_POD_VERTICAL_SCALING, Containers::statuses, ContainerStatus.RESOURCES_FIELD),
      new Gated<>(IN_PLACE_POD_VERTICAL_SCALING, Containers::statuses,
          ContainerStatus.ALLOCATED_RESOURCES_FIELD),
      new Gated<>(SUPPLEMENTAL_GROUPS_POLICY, Containers::statuses, ContainerStatus.USER_FIELD),
      new Gated<>(POD_OBSERVED_GENERATION_TRACKING, List::of, PodStatus.OBSERVED_GENERATION_FIELD),
      new Gated<>(POD_OBSERVED_GENERATION_TRACKING, PodStatus::conditions, PodCondition.OBSERVED_GENERATION_FIELD),
      new Gated<>(DYNAMIC_RESOURCE_ALLOCATION, List::of, PodStatus.RESOURCE_CLAIM_STATUSES_FIELD),
      new Gated<>(IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING, List::of, PodStatus.RESOURCES_FIELD),
      new Gated<>(IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING, List::of, PodStatus.ALLOCATED_RESOURCES_FIELD),
      new Gated<>(RESOURCE_HEALTH_STATUS, Containers::statuses,
          ContainerStatus.ALLOCATED_RESOURCES_STATUS_FIELD),
      new Gated<>(DRA_EXTENDED_RESOURCE, List::of, PodStatus.EXTENDED_RESOURCE_CLAIM_STATUS_FIELD),
      new Gated<>(ALPHA, List::of, PodStatus.NODE_ALLOCATABLE_RESOURCE_CLAIM_STATUSES_FIELD),
      new Gated<>(ALPHA, status -> flatten(Containers.statuses(status), ContainerStatus::volumeMounts),
          VolumeMountStatus.VOLUME_STATUS_FIELD));

  private DisabledPodFields() {}

  static void dropFromSpec(PodSpec spec, PodSpec old, Release release) {
    if (release.atLeast(Release.V1_33)) {
      dropBareStopSignals(spec, old);
    }
    SPEC_FIELDS.forEach(gated -> gated.drop(spec, old, release));
    if (!release.has(IMAGE_VOLUME)) {
      dropImageVolumes(spec, old);
    }
    // Earlier releases refuse these policies, and later ones have the feature.
    if (release == Release.V1_34 && withOwnPolicy(old).findAny().isEmpty()) {
      withOwnPolicy(spec).forEach(Container::removeRestartPolicy);
    }
  }

  static void dropFromStatus(PodStatus status, PodStatus old, Release release) {
    STATUS_FIELDS.forEach(gated -> gated.drop(status, old, release));
  }

  /**
   * Removes a lifecycle that has only a stop signal, unless the old spec has an empty lifecycle or a stop signal.
   * Earlier versions stored an empty one, and such a template must not change.
   */
  private static void dropBareStopSignals(PodSpec spec, PodSpec old) {
    for (var container : Containers.all(spec)) {
      var lifecycle = container.lifecycle();
      if (lifecycle.json().size() == 1 && lifecycle.hasStopSignal()
          && lifecycles(old).stream().noneMatch(each -> each.equals(Lifecycle.empty()) || each.hasStopSignal())) {
        container.removeLifecycle();
      }
    }
  }

  /** Containers whose {@code restartPolicy} does not make them sidecars. */
  private static Stream<Container> withOwnPolicy(PodSpec spec) {
    var initial = spec.initContainers();
    return Containers.all(spec).stream().filter(Container::hasRestartPolicy)
        .filter(each -> !Containers.isSidecar(each) || !initial.contains(each));
  }

  /** Removes image volumes entirely, and their mounts. */
  private static void dropImageVolumes(PodSpec spec, PodSpec old) {
    var names = spec.volumes().stream().filter(Volume::hasImage).map(Volume::name).toList();
    if (names.isEmpty() || old.volumes().stream().anyMatch(Volume::hasImage)) {
      return;
    }
    spec.volumes().removeIf(Volume::hasImage);
    if (spec.volumes().isEmpty()) {
      spec.removeVolumes();
    }
    for (var container : Containers.all(spec)) {
      container.volumeMounts().removeIf(mount -> names.contains(mount.name()));
      if (container.volumeMounts().isEmpty()) {
        container.removeVolumeMounts();
      }
    }
  }

  private static List<Lifecycle> lifecycles(PodSpec spec) {
    return flatten(Containers.all(spec), container -> List.of(container.lifecycle()));
  }

  private static List<EnvVarSource> variableSources(PodSpec spec) {
    return flatten(flatten(Containers.all(spec), Container::env), variable -> List.of(variable.valueFrom()));
  }

  private static List<VolumeProjection> projections(PodSpec spec) {
    return flatten(spec.volumes(), volume -> volume.projected().sources());
  }

  /** A flatMap without a stream, because it runs for every write of a pod. */
  private static <O, P> List<P> flatten(List<O> owners, Function<O, List<P>> parts) {
    var all = new ArrayList<P>();
    owners.forEach(owner -> all.addAll(parts.apply(owner)));
    return all;
  }
}

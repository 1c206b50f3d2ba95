package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.PercentOrCount;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.apps.v1.RollingUpdateStatefulSetStrategyField;
import dev.keelson.orchestrator.rules.fields.apps.v1.StatefulSetField;
import dev.keelson.orchestrator.rules.fields.apps.v1.StatefulSetSpecField;
import dev.keelson.orchestrator.rules.fields.apps.v1.StatefulSetUpdateStrategyField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodTemplateSpecField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import dev.keelson.orchestrator.rules.meta.Metadata;
import dev.keelson.orchestrator.rules.pod.PodSpecs;
import dev.keelson.orchestrator.rules.storage.StorageRules;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimVolumeSource;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.util.List;

/** Validates stateful sets. */
final class StatefulSets {
  private static final List<String> RETENTION = List.of("Retain", "Delete");

  private StatefulSets() {}

  static void validateCreate(StatefulSetField set) {
    check(set);
    if (!set.legacyRules() && !set.spec().serviceName().blank()) {
      Values.label(set.spec().serviceName());
    }
    if (set.release().atLeast(Release.V1_34)) {
      set.spec().volumeClaimTemplates().forEach(StorageRules::claimTemplate);
    }
  }

  private static void check(StatefulSetField set) {
    var spec = set.spec();
    var policy = spec.podManagementPolicy();
    if (policy.blank()) {
      policy.required("");
    } else if (!policy.is("OrderedReady") && !policy.is("Parallel")) {
      policy.invalid("must be 'OrderedReady' or 'Parallel'");
    }
    strategy(spec.updateStrategy());
    Values.supportedIfPresent(spec.persistentVolumeClaimRetentionPolicy().whenDeleted(), RETENTION);
    Values.supportedIfPresent(spec.persistentVolumeClaimRetentionPolicy().whenScaled(), RETENTION);
    Values.notNegative(spec.replicas());
    Values.notNegative(spec.minReadySeconds());
    Values.notNegative(spec.ordinals().start());
    Templates.selector(spec.selector(), "statefulset");
    Templates.checkMatch(spec.selector(), spec.template());
    if (!LabelSelectors.isValid(spec.selector())) {
      spec.selector().invalid("");
    } else if (spec.release().atLeast(Release.V1_34)) {
      PodSpecs.template(withClaims(spec));
    } else {
      // As in Kubernetes up to 1.33, the pod spec is validated only when a pod is created.
      Metadata.template(spec.template());
    }
    Templates.restartsAlways(spec.template(), "StatefulSet");
  }

  /** The template as its pods have it: each claim template is a volume, and replaces one of the same name. */
  private static PodTemplateSpecField withClaims(StatefulSetSpecField spec) {
    var template = spec.template();
    if (!template.view().isPresent()) {
      return template;
    }
    var copy = template.view().copy();
    // The controller sets these.
    copy.editSpec().removeHostname().removeSubdomain();
    var volumes = copy.editSpec().setVolumes(List.of()).volumes();
    var names = spec.volumeClaimTemplates().stream().map(claim -> claim.metadata().name().text()).distinct().toList();
    names.forEach(name -> volumes.add(Volume.empty().setName(name)
        .setPersistentVolumeClaim(PersistentVolumeClaimVolumeSource.empty().setClaimName(name))));
    template.spec().volumes().stream().filter(volume -> !names.contains(volume.name().text()))
        .forEach(volume -> volumes.add(volume.view()));
    return template.with(copy.json());
  }

  private static void strategy(StatefulSetUpdateStrategyField strategy) {
    var rolling = strategy.rollingUpdate();
    switch (strategy.type().text()) {
      case "" -> strategy.required("");
      case "OnDelete" -> {
        if (rolling.present()) {
          rolling.invalid("only allowed for updateStrategy 'RollingUpdate'");
        }
      }
      case "RollingUpdate" -> rolling(rolling);
      default -> strategy.invalid("must be 'RollingUpdate' or 'OnDelete'");
    }
  }

  private static void rolling(RollingUpdateStatefulSetStrategyField rolling) {
    Values.notNegative(rolling.partition());
    var unavailable = rolling.maxUnavailable();
    if (unavailable.present()) {
      PercentOrCount.check(unavailable);
      if (PercentOrCount.isZero(unavailable)) {
        unavailable.invalid("cannot be 0");
      }
      PercentOrCount.atMost100Percent(unavailable);
    }
  }

  static void validateUpdate(StatefulSetField set, StatefulSetField old) {
    check(set);
    if (!immutablePart(set.spec()).sameAs(immutablePart(old.spec()))) {
      set.spec().forbidden("updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template',"
          + " 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds'"
          + " are forbidden");
    }
  }

  private static FieldValue immutablePart(StatefulSetSpecField spec) {
    return !spec.view().isPresent() ? spec : spec.with(spec.view().copy().removeReplicas().removeOrdinals()
        .removeTemplate().removeUpdateStrategy().removeRevisionHistoryLimit()
        .removePersistentVolumeClaimRetentionPolicy().removeMinReadySeconds().json());
  }

  static void validateStatusUpdate(StatefulSetField set, StatefulSetField old) {
    var status = set.status();
    Counts.notNegative(status.replicas(), status.readyReplicas(), status.currentReplicas(), status.updatedReplicas(),
        status.availableReplicas(), status.observedGeneration());
    Counts.within(status.replicas(), "status.replicas",
        status.readyReplicas(), status.currentReplicas(), status.updatedReplicas(), status.availableReplicas());
    Counts.within(status.readyReplicas(), "status.readyReplicas", status.availableReplicas());
    Counts.collisions(status.collisionCount(), old.status().collisionCount());
  }
}

package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.admissionregistration.v1.MatchResources;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhook;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhookConfiguration;
import dev.keelson.orchestrator.types.admissionregistration.v1.NamedRuleWithOperations;
import dev.keelson.orchestrator.types.admissionregistration.v1.RuleWithOperations;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicySpec;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.autoscaling.v2.HPAScalingRules;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.batch.v1.JobSpec;
import dev.keelson.orchestrator.types.core.v1.ImageVolumeSource;
import dev.keelson.orchestrator.types.core.v1.LimitRange;
import dev.keelson.orchestrator.types.core.v1.LimitRangeItem;
import dev.keelson.orchestrator.types.core.v1.LoadBalancerIngress;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimSpec;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeSpec;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import dev.keelson.orchestrator.types.scheduling.v1.PriorityClass;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.CSIDriverSpec;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.value.IntOrString;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Fills in the defaults of a built-in kind, and adjusts those that depend on the release. */
final class ReleaseDefaults {
  private static final TextNode EMPTY = TextNode.valueOf("");

  private ReleaseDefaults() {}

  static void apply(Resource resource, ObjectNode object, Release release) {
    boolean since133 = release.atLeast(Release.V1_33);
    var empty = !since133 ? List.<Field>of() : defaultedOnlyIfAbsent(resource.kind(), object)
        .filter(field -> field.owner().json().path(field.name()).equals(EMPTY)).toList();
    var images = since133 && !release.has(Feature.IMAGE_VOLUME) ? imagesWithoutPolicy(resource, object)
        : List.<ImageVolumeSource>of();
    var view = ApiObject.of(object);
    boolean unlabeled = view.metadata().labels().isEmpty();

    BuiltInKind.of(resource).applyDefaults(resource.version().version(), object);

    empty.forEach(field -> field.owner().tree().set(field.name(), EMPTY));
    images.forEach(ImageVolumeSource::removePullPolicy);
    if (resource.kind().equals("Pod")) {
      PodStrategy.defaults(Pod.of(object), release);
    } else if (resource.kind().equals("Job") && since133 && unlabeled) {
      JobSelector.markInheritedLabels(Job.of(object));
    } else if (resource.kind().equals("ResourceSlice") && view.metadata().hasCreationTimestamp()) {
      // A client that removes the devices becomes the field manager of the null; the slice's creator does not.
      DisabledDeviceFields.nullDevices(ResourceSlice.of(object), release);
    } else if (resource.kind().equals("DaemonSet") && since133) {
      DaemonSet.of(object).spec().updateStrategy().rollingUpdate().toOptional().ifPresent(rolling -> {
        rolling.setMaxUnavailableIfUnset(IntOrString.of(0));
        rolling.setMaxSurgeIfUnset(IntOrString.of(0));
      });
    } else if (resource.kind().equals("CustomResourceDefinition") && since133) {
      var conversion = CustomResourceDefinition.of(object).editSpec().editConversion();
      if (!conversion.webhook().hasClientConfig() && !conversion.webhook().hasConversionReviewVersions()) {
        conversion.removeWebhook();
      }
    } else if (resource.kind().equals("LimitRange") && since133) {
      LimitRange.of(object).spec().limits().forEach(LimitRangeItem::omitEmpty);
    }
  }

  /** Returns the fields for which validation rejects "". For 1.32, "" means the default, as in earlier Keelson. */
  private static Stream<Field> defaultedOnlyIfAbsent(String kind, JsonNode object) {
    return switch (kind) {
      case "Job" ->
          Field.of(Job.of(object).spec(), JobSpec.COMPLETION_MODE_FIELD, JobSpec.POD_REPLACEMENT_POLICY_FIELD);
      case "PersistentVolume", "PersistentVolumeClaim" ->
          Field.of(PersistentVolume.of(object).spec(), PersistentVolumeSpec.VOLUME_MODE_FIELD);
      case "StatefulSet" -> StatefulSet.of(object).spec().volumeClaimTemplates().stream()
          .map(claim -> new Field(claim.spec(), PersistentVolumeClaimSpec.VOLUME_MODE_FIELD));
      case "PriorityClass" -> Field.of(PriorityClass.of(object), PriorityClass.PREEMPTION_POLICY_FIELD);
      case "Service" -> {
        var service = Service.of(object);
        yield Stream.concat(Field.of(service.spec(), ServiceSpec.INTERNAL_TRAFFIC_POLICY_FIELD),
            Field.ofEach(service.status().loadBalancer().ingress().stream(), LoadBalancerIngress.IP_MODE_FIELD));
      }
      case "HorizontalPodAutoscaler" -> {
        var behavior = HorizontalPodAutoscaler.of(object).spec().behavior();
        yield Field.ofEach(Stream.of(behavior.scaleUp(), behavior.scaleDown()), HPAScalingRules.SELECT_POLICY_FIELD);
      }
      case "CSIDriver" -> Field.of(CSIDriver.of(object).spec(), CSIDriverSpec.FS_GROUP_POLICY_FIELD);
      case "StorageClass" -> Field.of(StorageClass.of(object), StorageClass.VOLUME_BINDING_MODE_FIELD);
      case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" ->
          MutatingWebhookConfiguration.of(object).webhooks().stream().flatMap(hook -> Stream.concat(
              Field.of(hook, MutatingWebhook.FAILURE_POLICY_FIELD, MutatingWebhook.REINVOCATION_POLICY_FIELD,
                  MutatingWebhook.MATCH_POLICY_FIELD),
              Field.ofEach(hook.rules().stream(), RuleWithOperations.SCOPE_FIELD)));
      case "ValidatingAdmissionPolicy", "MutatingAdmissionPolicy" -> {
        var spec = ValidatingAdmissionPolicy.of(object).spec();
        yield Stream.concat(
            Field.of(spec, ValidatingAdmissionPolicySpec.FAILURE_POLICY_FIELD), matchFields(spec.matchConstraints()));
      }
      case "ValidatingAdmissionPolicyBinding", "MutatingAdmissionPolicyBinding" ->
          matchFields(ValidatingAdmissionPolicyBinding.of(object).spec().matchResources());
      default -> Stream.empty();
    };
  }

  private static Stream<Field> matchFields(MatchResources match) {
    var rules = Stream.concat(match.resourceRules().stream(), match.excludeResourceRules().stream());
    return Stream.concat(
        Field.of(match, MatchResources.MATCH_POLICY_FIELD), Field.ofEach(rules, NamedRuleWithOperations.SCOPE_FIELD));
  }

  private static List<ImageVolumeSource> imagesWithoutPolicy(Resource resource, ObjectNode object) {
    return PodTemplates.of(resource).stream()
        .flatMap(template -> template.apply(FieldValue.of(object, new ArrayList<>())).view().spec().volumes().stream())
        .map(Volume::image).filter(image -> image.isPresent() && !image.hasPullPolicy()).toList();
  }
}

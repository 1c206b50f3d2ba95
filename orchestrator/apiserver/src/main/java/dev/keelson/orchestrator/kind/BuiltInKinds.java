package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.rules.Rules;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.verb.KindStrategies;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Applies defaults, strategies, validation and warnings to built-in objects, by their {@link BuiltInKind}. */
public final class BuiltInKinds implements KindStrategies {
  private final Release release;
  private final Rules rules;

  public BuiltInKinds(Release release) {
    this.release = release;
    this.rules = Rules.of(release);
  }

  @Override
  public void defaults(Resource resource, ObjectNode object) {
    ReleaseDefaults.apply(resource, object, release);
  }

  @Override
  public void prepareCreate(Resource resource, ObjectNode object, User user) {
    BuiltInKind.of(resource).strategy().prepareCreate(object, user, release);
    var view = ApiObject.of(object);
    // LimitRange is the only kind for which Kubernetes generates a missing name.
    if (resource.kind().equals("LimitRange") && view.name().isEmpty() && release.atLeast(Release.V1_33)) {
      view.editMetadata().setName(view.uid());
    }
  }

  @Override
  public void prepareUpdate(Resource resource, ObjectNode object, ObjectNode old) {
    BuiltInKind.of(resource).strategy().prepareUpdate(object, old, release);
  }

  @Override
  public void prepareSubresource(
      Resource resource, String subresource, ObjectNode object, ObjectNode old, Supplier<String> now) {
    switch (resource.kind() + "/" + subresource) {
      case "CertificateSigningRequest/approval" ->
          StatusUpdates.approval(CertificateSigningRequest.of(object), CertificateSigningRequest.of(old), now.get());
      case "CertificateSigningRequest/status" -> StatusUpdates.signingRequest(
          CertificateSigningRequest.of(object), CertificateSigningRequest.of(old), now.get());
      case "DaemonSet/status" -> TemplateGeneration.onStatusUpdate(DaemonSet.of(object), DaemonSet.of(old));
      case "Deployment/status", "ReplicaSet/status" ->
          DisabledFields.dropFromReplicaStatus(ReplicaSet.of(object), ReplicaSet.of(old), release);
      case "VolumeAttachment/status" ->
          DisabledFields.dropFromAttachmentStatus(VolumeAttachment.of(object), VolumeAttachment.of(old), release);
      case "PersistentVolume/status" ->
          StatusUpdates.persistentVolume(PersistentVolume.of(object), PersistentVolume.of(old), now.get());
      case "ResourceClaim/status" -> DeviceKinds.prepareClaimStatus(ResourceClaim.of(object), ResourceClaim.of(old),
          release);
      case "Node/status" -> DisabledFields.dropFromNodeStatus(Node.of(object), Node.of(old), release);
      case "Pod/status" -> PodStrategy.prepareStatus(Pod.of(object), Pod.of(old), release);
      case "Pod/binding" -> PodStrategy.prepareBinding(Pod.of(object), Pod.of(old), release);
      case "Pod/resize" -> PodStrategy.prepareResize(Pod.of(object), Pod.of(old), release);
      default -> { }
    }
  }

  @Override
  public List<FieldError> checkCreate(Resource resource, ObjectNode object) {
    var errors = checkCreate(rules, resource, object);
    return !errors.isEmpty() && isFromTemplate(resource, object)
        && checkCreate(rules.withLegacyRules(), resource, object).isEmpty() ? List.of() : errors;
  }

  private List<FieldError> checkCreate(Rules checks, Resource resource, ObjectNode object) {
    var errors = and(checks.validateCreate(BuiltInKind.of(resource).rules(), resource.namespaced(), object),
        strategyErrors(resource, object, MissingNode.getInstance()));
    return and(errors, checks.validateAddresses(resource.kind(), "", object, MissingNode.getInstance()));
  }

  /** Whether a controller created it from a template. Legacy rules then suffice, so old workloads keep running. */
  private static boolean isFromTemplate(Resource resource, ObjectNode object) {
    return (PodTemplates.of(resource).isPresent() || resource.kind().equals("PersistentVolumeClaim"))
        && ApiObject.of(object).metadata().ownerReferences().stream()
            .anyMatch(owner -> owner.controller().orElse(false));
  }

  /** Events of events.k8s.io have stricter rules than the core events as which they are stored. */
  @Override
  public Resource validationResource(Resource requested, Resource resource) {
    return requested.group().equals("events.k8s.io") ? requested : resource;
  }

  @Override
  public ObjectNode asRequested(Resource requested, Resource resource, ObjectNode object) {
    return requested.equals(resource) ? object : BuiltInKind.fromStored(requested, resource, object.deepCopy());
  }

  @Override
  public Release release() {
    return release;
  }

  @Override
  public List<FieldError> checkUpdate(Resource resource, String subresource, ObjectNode object, ObjectNode old) {
    var kind = BuiltInKind.of(resource);
    List<FieldError> errors = switch (subresource) {
      case "" -> and(rules.validateUpdate(kind.rules(), object, old), strategyErrors(resource, object, old));
      case "status" -> rules.validateStatus(kind.rules(), object, old);
      case "approval" -> rules.validateApproval(object, old);
      case "ephemeralcontainers" -> rules.validateEphemeralContainers(object, old);
      case "resize" -> rules.validateResize(object, old);
      default -> List.of();
    };
    return and(errors, rules.validateAddresses(resource.kind(), subresource, object, old));
  }

  @Override
  public void warn(Resource resource, ObjectNode object, JsonNode old, Consumer<String> warnings) {
    Warnings.emit(resource, object, old, release, warnings);
  }

  @Override
  public void warnOfStatus(Resource resource, ObjectNode object, Consumer<String> warnings) {
    Warnings.emitForStatus(resource, object, release, warnings);
  }

  private List<FieldError> strategyErrors(Resource resource, ObjectNode object, JsonNode old) {
    return BuiltInKind.of(resource).strategy().errors(object, old, release);
  }

  private static List<FieldError> and(List<FieldError> errors, List<FieldError> more) {
    return more.isEmpty() ? errors : Stream.concat(errors.stream(), more.stream()).toList();
  }
}

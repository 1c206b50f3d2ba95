package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.custom.validation.UnrecognizedFormats;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.apps.v1.StatefulSetField;
import dev.keelson.orchestrator.rules.fields.batch.v1.CronJobField;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobField;
import dev.keelson.orchestrator.rules.fields.core.v1.NodeField;
import dev.keelson.orchestrator.rules.fields.core.v1.NodeSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeClaimField;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceField;
import dev.keelson.orchestrator.rules.fields.discovery.v1.EndpointSliceField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IngressField;
import dev.keelson.orchestrator.rules.meta.Metadata;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.warning.AddressWarnings;
import dev.keelson.orchestrator.warning.NetworkWarnings;
import dev.keelson.orchestrator.warning.PodWarnings;
import dev.keelson.orchestrator.warning.VolumeWarnings;
import dev.keelson.orchestrator.warning.WarningSink;
import dev.keelson.orchestrator.warning.WorkloadWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Selects the warnings for an object of a built-in kind. When it emulates 1.32, the server gives none. */
final class Warnings {
  private Warnings() {}

  /** Emits the warnings for a valid object. On a create, {@code old} is a missing node. */
  static void emit(Resource resource, ObjectNode object, JsonNode old, Release release, Consumer<String> warnings) {
    if (!release.atLeast(Release.V1_33)) {
      return;
    }
    var value = FieldValue.of(object, new ArrayList<>(), release);
    var found = new WarningSink(warnings);
    if (old.isMissingNode()) {
      name(resource.kind(), Metadata.of(value).name(), found);
    }
    if (resource.kind().equals("CustomResourceDefinition") && release.atLeast(Release.V1_34)) {
      UnrecognizedFormats.warnings(CustomResourceDefinition.of(object), CustomResourceDefinition.of(old), release)
          .forEach(warnings);
    }
    // Updates of pods are frequent, and seldom come from people.
    boolean newPods = old.isMissingNode() || (!resource.kind().equals("Pod") && isNewSpec(resource, object, old));
    if (newPods) {
      PodTemplates.of(resource).ifPresent(template -> PodWarnings.check(template.apply(value), found));
    }
    if (newPods || PodTemplates.of(resource).isEmpty()) {
      network(resource.kind(), value, old.isMissingNode(), found);
    }
    if (newPods && resource.group().equals("batch")) {
      WorkloadWarnings.checkJob(resource.kind().equals("Job")
          ? JobField.of(value).spec() : CronJobField.of(value).spec().jobTemplate().spec(), found);
    }
    switch (resource.kind()) {
      case "Node" -> node(NodeField.of(value).spec(), found);
      case "PersistentVolume" -> VolumeWarnings.checkPersistentVolume(PersistentVolumeField.of(value).spec(), found);
      case "PersistentVolumeClaim" ->
          VolumeWarnings.checkClaim(PersistentVolumeClaimField.of(value).spec().resources(), found);
      case "StatefulSet" ->
          WorkloadWarnings.checkStatefulSet(StatefulSetField.of(value).spec(), old.isMissingNode(), found);
      default -> { }
    }
  }

  private static void node(NodeSpecField spec, WarningSink found) {
    if (!spec.externalID().blank()) {
      found.add(spec.externalID(), "this field is deprecated, and is unused by Kubernetes");
    }
  }

  static void emitForStatus(Resource resource, ObjectNode object, Release release, Consumer<String> warnings) {
    if (release.atLeast(Release.V1_33) && (resource.kind().equals("Service") || resource.kind().equals("Ingress"))) {
      AddressWarnings.checkLoadBalancer(FieldValue.of(object, new ArrayList<>(), release), new WarningSink(warnings));
    } else if (release.atLeast(Release.V1_33) && resource.kind().equals("Pod")) {
      AddressWarnings.checkPodStatus(
          PodField.of(FieldValue.of(object, new ArrayList<>(), release)), new WarningSink(warnings));
    }
  }

  private static void network(String kind, FieldValue object, boolean isNew, WarningSink found) {
    if (kind.equals("Service")) {
      NetworkWarnings.checkService(ServiceField.of(object), found);
    } else if (isNew && kind.equals("EndpointSlice")) {
      NetworkWarnings.checkNewSlice(EndpointSliceField.of(object), found);
    } else if (isNew && kind.equals("Ingress")) {
      NetworkWarnings.checkNewIngress(IngressField.of(object), found);
    }
    if (!kind.equals("Service")) {
      AddressWarnings.check(kind, object, found);
    }
  }

  private static boolean isNewSpec(Resource resource, ObjectNode object, JsonNode old) {
    if (resource.kind().equals("DaemonSet")) { // the only kind whose template has a generation of its own
      return TemplateGeneration.isChanged(DaemonSet.of(object), DaemonSet.of(old));
    }
    return ApiObject.of(object).metadata().generation() != ApiObject.of(old).metadata().generation();
  }

  private static void name(String kind, FieldValue name, WarningSink found) {
    var use = switch (kind) {
      case "Pod" -> "the Pod's hostname";
      case "ReplicationController", "ReplicaSet", "Deployment", "Job", "CronJob" -> "Pod names and hostnames";
      default -> "";
    };
    var problems = use.isEmpty() ? List.<String>of() : Names.labelErrors(name.text());
    if (!problems.isEmpty()) {
      found.add(name, "this is used in " + use + ", which can result in surprising behavior; a DNS label is"
          + " recommended: [" + String.join(" ", problems) + "]");
    }
  }
}

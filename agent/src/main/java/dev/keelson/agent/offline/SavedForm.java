package dev.keelson.agent.offline;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.agent.pod.staticpod.MirrorPods;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/** Converts objects to the JSON that is saved. Omits the fields that change while a cluster is idle. */
final class SavedForm {
  private static final ObjectMapper JSON = new ObjectMapper();

  private SavedForm() {}

  static byte[] encode(ResourceType type, ObjectNode object) {
    var copy = Metadata.shallowCopy(object);
    // Lists and watches have these fields in different places, and the bytes are compared.
    copy.remove(List.of(ApiObject.API_VERSION_FIELD, ApiObject.KIND_FIELD));
    copy.put(ApiObject.API_VERSION_FIELD, type.apiVersion()).put(ApiObject.KIND_FIELD, type.kind());
    ApiObject.of(copy).editMetadata().removeResourceVersion().removeManagedFields();
    var node = Node.of(copy);
    if (type.equals(ResourceTypes.NODES) && node.hasStatus()) {
      node.setStatus(node.status().shallowCopy().removeConditions().removeImages().removeVolumesAttached());
    }
    return encode(copy);
  }

  static byte[] encode(ObjectNode object) {
    try {
      return JSON.writeValueAsBytes(object);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Returns a tree that the caller may edit. */
  static ObjectNode decode(byte[] json) {
    try {
      return JSON.readValue(json, ObjectNode.class);
    } catch (IOException impossible) { // the file is authenticated
      throw new UncheckedIOException(impossible);
    }
  }

  /** Edits the pod as the API would for this report, but also removes addresses that the pod has released. */
  static void apply(Report report, Pod pod) {
    if (!MirrorPods.isMirror(pod) && (!report.uid().equals(pod.uid()) || PodPhases.isTerminal(pod))) {
      return;
    }
    var status = report.status().copy();
    var foreign = pod.status().conditions().stream().filter(each -> status.condition(each.type()).isEmpty());
    // A condition without a status is a directive to delete it.
    status.setConditions(
        Stream.concat(status.conditions().stream().filter(PodCondition::hasStatus), foreign).toList());
    pod.editStatus().removePodIP().removePodIPs().tree().setAll(status.tree());
  }
}

package dev.keelson.agent.server;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.core.v1.ResourceRequirements;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes pods as a PodList. */
final class PodLists {
  private PodLists() {}

  static ObjectNode all(List<Pod> pods) {
    var list = JsonNodeFactory.instance.objectNode().put("kind", "PodList").put("apiVersion", "v1");
    list.putObject("metadata");
    list.putArray("items").addAll(pods.stream().map(Pod::json).toList());
    return list;
  }

  /** Returns the pods with running containers, reduced to the fields that a runtime knows. */
  static List<Pod> running(List<Pod> pods) {
    return pods.stream().map(PodLists::running).filter(pod -> !pod.spec().containers().isEmpty()).toList();
  }

  private static Pod running(Pod pod) {
    var names = Containers.statuses(pod.status()).stream()
        .filter(each -> each.state().hasRunning()).map(ContainerStatus::name).collect(Collectors.toSet());
    var containers = new ArrayList<>(pod.spec().containers());
    containers.addAll(pod.spec().initContainers());
    pod.spec().ephemeralContainers().forEach(each -> containers.add(Container.of(each.json())));
    var brief = Pod.empty();
    brief.editMetadata().setName(pod.name()).setNamespace(pod.namespace()).setUid(pod.uid());
    brief.editSpec().setContainers(containers.stream().filter(each -> names.contains(each.name()))
        .map(each -> Container.empty().setName(each.name()).setImage(each.image())
            .setResources(ResourceRequirements.empty())).toList());
    return brief.setStatus(PodStatus.empty());
  }
}

package dev.keelson.agent.offline;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.staticpod.MirrorPods;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodIP;
import dev.keelson.orchestrator.types.core.v1.PullPolicy;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves reads while the API is unreachable: the saved objects, corrected by what really runs. Thread-safe. */
final class OfflineView {
  /** Higher than any real resourceVersion, so that each pod's status is reported again when the API returns. */
  private static final String POD_VERSION = Long.toString(Long.MAX_VALUE);

  private final SavedObjects saved;
  private final StartPlan plan;

  /**
   * The {@link #addressesAndIds} of each pod that the reboot killed, by uid. The pod's status still shows it briefly.
   */
  private final Map<String, List<String>> lost;

  /** @param sandboxed the uids of the pods that have a running sandbox */
  OfflineView(SavedObjects saved, StartPlan plan, Set<String> sandboxed) {
    this.saved = saved;
    this.plan = plan;
    this.lost = saved.pods().stream().filter(pod -> !sandboxed.contains(pod.uid()))
        .collect(Collectors.toMap(Pod::uid, OfflineView::addressesAndIds));
  }

  private static List<String> addressesAndIds(Pod pod) {
    return Stream.concat(pod.status().podIPs().stream().map(PodIP::ip),
        Containers.statuses(pod.status()).stream().map(ContainerStatus::containerID)).toList();
  }

  /** Whether a pod's status can change the result of {@link #list}. */
  static boolean followsPods(ResourceType type) {
    return type.equals(ResourceTypes.PODS) || type.equals(ResourceTypes.ENDPOINT_SLICES);
  }

  /**
   * Network policies list all pods, and get only those that run here. The former address of any other pod may have a
   * new owner, which a policy must not admit.
   */
  List<ObjectNode> list(ResourceType type, Selection selection) {
    if (!saved.knows(SavedKey.listOf(type))) {
      throw unknown(type);
    }
    if (type.equals(ResourceTypes.PODS)) {
      return (selection.equals(Selection.ALL) ? running() : started()).stream().map(Pod::tree).toList();
    }
    if (type.equals(ResourceTypes.ENDPOINT_SLICES)) {
      return LocalEndpoints.slices(saved.nodeName(), Service.TYPE.views(saved.list(ResourceTypes.SERVICES)),
          EndpointSlice.TYPE.views(saved.list(type)), running()).stream().map(EndpointSlice::tree).toList();
    }
    var namespace = selection.namespace();
    return saved.list(type).stream()
        .filter(object -> namespace.isEmpty() || ApiObject.of(object).namespace().equals(namespace)).toList();
  }

  /** Throws Unreachable for an object that was never read; NotFound would start a pod without its optional Secret. */
  ObjectNode get(ResourceType type, SavedKey key) {
    if (!saved.knows(key) && !saved.knows(SavedKey.listOf(type))) {
      throw unknown(type);
    }
    return saved.find(key).orElseThrow(() -> new Refusal(Reason.NOT_FOUND, type + " \"" + key.name() + "\" not found"));
  }

  private static Unreachable unknown(ResourceType type) {
    var cause = new IOException("the node's saved state lacks the requested " + type);
    return new Unreachable("no API server is reachable, and " + cause.getMessage(), cause);
  }

  private List<Pod> running() {
    return saved.pods().stream().filter(pod -> !PodPhases.isTerminal(pod))
        .filter(pod -> MirrorPods.isMirror(pod) ? saved.hasReport(pod) : !addressesAndIds(pod)
            .equals(lost.get(pod.uid())))
        .toList();
  }

  /** Returns the pods to start, set to use local images, because their registry may be unreachable too. */
  private List<Pod> started() {
    var pods = saved.pods().stream().filter(pod -> plan.started().contains(pod.uid())).toList();
    for (var pod : pods) {
      pod.editMetadata().setResourceVersion(POD_VERSION);
      Containers.withResources(pod.spec()).stream().filter(each -> each.imagePullPolicy() == PullPolicy.ALWAYS)
          .forEach(container -> container.setImagePullPolicy(PullPolicy.IF_NOT_PRESENT));
      pod.spec().volumes().stream().map(Volume::image).filter(image -> image.pullPolicy() == PullPolicy.ALWAYS)
          .forEach(image -> image.setPullPolicy(PullPolicy.IF_NOT_PRESENT));
    }
    return pods;
  }
}

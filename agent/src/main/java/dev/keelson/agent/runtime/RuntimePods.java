package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.ContainerRun;
import dev.keelson.agent.runtime.RuntimeContainer.Active;
import dev.keelson.agent.runtime.config.ContainerRequest;
import dev.keelson.agent.runtime.container.PodDependencies;
import dev.keelson.agent.runtime.container.RuntimeSettings;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.ContainerState;
import dev.keelson.agent.server.NodePods;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the kubelet API access to the node's pods. Thread-safe: it reads the pods on their loop. */
public final class RuntimePods implements NodePods {
  private final PodNode node;
  private final RuntimeSettings settings;
  private final PodDependencies podDependencies;

  public RuntimePods(PodNode node, PodDependencies podDependencies, RuntimeSettings settings) {
    this.node = node;
    this.podDependencies = podDependencies;
    this.settings = settings;
  }

  @Override
  public Optional<NodePod> pod(String namespace, String name) {
    return node.callOnLoop(lifecycle -> lifecycle.pods().stream()
        .filter(pod -> pod.pod().namespace().equals(namespace) && pod.pod().name().equals(name))
        .findFirst().map(pod -> new NodePod(pod.current(), pod.sandboxId().orElse(""), containers(pod))));
  }

  @Override
  public List<Pod> pods() {
    return node.callOnLoop(lifecycle -> lifecycle.pods().stream().map(RuntimePod::current).toList());
  }

  @Override
  public boolean isRunning(String containerId) {
    try {
      return podDependencies.cri().containers().status(containerId).getState() == ContainerState.CONTAINER_RUNNING;
    } catch (CriFailure gone) {
      return false;
    }
  }

  private Map<String, PodContainer> containers(RuntimePod pod) {
    var logs = settings.logsOf(pod.pod());
    var containers = new HashMap<String, PodContainer>();
    for (var container : pod.run().containers()) {
      var name = container.name();
      var id = pod.active(name).map(Active::id)
          .or(() -> container.instance().map(each -> each.id().substring(each.id().lastIndexOf('/') + 1)));
      id.ifPresent(known -> containers.put(name, container(pod, container, known, logs)));
    }
    return containers;
  }

  private static PodContainer container(RuntimePod pod, ContainerRun container, String id, Path logs) {
    var name = container.name();
    // For a container that exited before the agent started, only the pod's status has the attempt.
    int attempt = pod.container(name).map(RuntimeContainer::attempt).orElse(container.restarts());
    var previous = Optional.of(logs.resolve(ContainerRequest.logPath(name, attempt - 1))).filter(Files::exists);
    return new PodContainer(id, pod.active(name).isPresent(), logs.resolve(ContainerRequest.logPath(name, attempt)),
        previous, container.spec().definition().tty());
  }
}

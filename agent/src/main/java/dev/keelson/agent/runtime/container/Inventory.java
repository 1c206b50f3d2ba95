package dev.keelson.agent.runtime.container;

import dev.keelson.agent.runtime.config.Labels;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.Container;
import dev.keelson.agent.runtime.cri.proto.ContainerState;
import dev.keelson.agent.runtime.cri.proto.PodSandbox;
import dev.keelson.agent.runtime.cri.proto.PodSandboxState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The sandboxes and containers of a runtime at one moment. */
public record Inventory(List<PodSandbox> sandboxes, Map<String, Container> containerById) {
  public static Inventory read(Cri cri) throws CriFailure {
    var containers = new HashMap<String, Container>();
    cri.containers().list().forEach(each -> containers.put(each.getId(), each));
    return new Inventory(cri.sandboxes().list(), containers);
  }

  /** Returns the pod's newest ready sandbox. */
  public Optional<PodSandbox> sandbox(String podUid) {
    return sandboxes.stream().filter(each -> podUid(each).equals(podUid)).filter(Inventory::isReady)
        .max(Comparator.comparingLong(PodSandbox::getCreatedAt));
  }

  /** Returns how many sandboxes the pod has had. Stopped ones count, because they keep their names until removed. */
  public int attempts(String podUid) {
    return sandboxes.stream().filter(each -> podUid(each).equals(podUid))
        .mapToInt(each -> each.getMetadata().getAttempt() + 1).max().orElse(0);
  }

  public boolean isReady(String sandboxId) {
    return sandboxes.stream().anyMatch(each -> each.getId().equals(sandboxId) && isReady(each));
  }

  private static boolean isReady(PodSandbox sandbox) {
    return sandbox.getState() == PodSandboxState.SANDBOX_READY;
  }

  public boolean isRunning(String containerId) {
    var container = containerById.get(containerId);
    return container != null && container.getState() == ContainerState.CONTAINER_RUNNING;
  }

  /** Returns the container's attempt number; 0 if the container is unknown. */
  public int attempt(String containerId) {
    var container = containerById.get(containerId);
    return container == null ? 0 : container.getMetadata().getAttempt();
  }

  /** Returns the image name that the pod's spec had when the container was created, if it was recorded. */
  public Optional<String> image(String containerId) {
    return Optional.ofNullable(containerById.get(containerId)).map(each -> each.getAnnotationsMap().get(Labels.IMAGE));
  }

  /** Returns the ids of a sandbox's running containers, by name. */
  public Map<String, String> running(String sandboxId) {
    return containerById.values().stream()
        .filter(each -> each.getPodSandboxId().equals(sandboxId) && isRunning(each.getId()))
        .collect(Collectors.toMap(each -> each.getMetadata().getName(), Container::getId, (one, _) -> one));
  }

  public static String podUid(PodSandbox sandbox) {
    return sandbox.getMetadata().getUid();
  }
}

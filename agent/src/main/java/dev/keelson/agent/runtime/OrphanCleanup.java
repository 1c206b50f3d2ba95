package dev.keelson.agent.runtime;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.runtime.PodThreads.Work;
import dev.keelson.agent.runtime.config.Labels;
import dev.keelson.agent.runtime.container.ContainerOperations;
import dev.keelson.agent.runtime.container.Inventory;
import dev.keelson.agent.runtime.container.PodDependencies;
import dev.keelson.agent.runtime.container.RuntimeSettings;
import dev.keelson.agent.runtime.container.SandboxOperations;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.PodSandbox;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ContainerPort;
import dev.keelson.orchestrator.types.core.v1.LifecycleHandler;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.view.ListView;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Cleans up after pods that were force-deleted while no agent ran. Blocks, so it runs on {@link PodThreads}. */
final class OrphanCleanup {
  private static final Logger LOG = LoggerFactory.getLogger(OrphanCleanup.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final PodDependencies podDependencies;
  private final RuntimeSettings settings;
  private final SandboxOperations sandboxes;
  private final ContainerOperations containers;
  private final Inventory startupInventory;
  private final PodThreads threads;

  OrphanCleanup(PodDependencies podDependencies, RuntimeSettings settings, Inventory startupInventory,
      PodThreads threads, InstantSource clock) {
    this.podDependencies = podDependencies;
    this.settings = settings;
    this.sandboxes = new SandboxOperations(podDependencies, settings, clock);
    this.containers = new ContainerOperations(podDependencies, settings, clock);
    this.startupInventory = startupInventory;
    this.threads = threads;
  }

  /**
   * Keeps the sandboxes of adopted containers. Their pods remove them, after they have read the exit codes.
   *
   * @param known the uids of the pods that still exist
   * @param adopted the ids of the containers whose exit these pods have not seen yet
   */
  void remove(List<String> known, List<String> adopted) throws InterruptedException {
    var needed = startupInventory.containerById().values().stream().filter(each -> adopted.contains(each.getId()))
        .map(each -> each.getPodSandboxId()).collect(Collectors.toSet());
    var byPod = startupInventory.sandboxes().stream().filter(each -> !needed.contains(each.getId()))
        .collect(Collectors.groupingBy(Inventory::podUid));
    threads.runAll(byPod.entrySet().stream()
        .<Work>map(pod -> () -> remove(pod.getKey(), pod.getValue(), known.contains(pod.getKey()))).toList());
    podDependencies.volumes().removeOthers(known);
    podDependencies.devices().releaseOthers(known);
    podDependencies.pluginDevices().releaseOthers(known);
  }

  /** If the pod still exists, removes only its unusable sandboxes. */
  private void remove(String uid, List<PodSandbox> all, boolean exists) throws InterruptedException {
    for (var sandbox : all) {
      if (!exists) {
        threads.runAll(startupInventory.running(sandbox.getId()).values().stream()
            .<Work>map(id -> () -> stop(sandbox, id)).toList());
      }
      if (!exists || startupInventory.sandbox(uid).filter(sandbox::equals).isEmpty()) {
        LOG.info("Removing a leftover sandbox of pod {}", sandbox.getMetadata().getName());
        sandboxes.removeOrphan(sandbox.getId());
      }
    }
    if (!exists) {
      sandboxes.release(uid);
    }
  }

  private void stop(PodSandbox sandbox, String id) throws InterruptedException {
    try {
      stopWithHook(sandbox, id);
    } catch (CriFailure logged) {
      // The removal of the sandbox kills it.
    }
  }

  private void stopWithHook(PodSandbox sandbox, String id) throws CriFailure, InterruptedException {
    var metadata = sandbox.getMetadata();
    var pod = Pod.empty();
    pod.editMetadata().setName(metadata.getName()).setNamespace(metadata.getNamespace()).setUid(metadata.getUid());
    Container container;
    String address;
    try {
      container = specification(id);
      address = address(sandbox);
    } catch (CriFailure | JsonProcessingException failed) {
      LOG.warn("Stopping a container of pod {} without its preStop hook: {}", metadata.getName(), failed.getMessage());
      containers.stopWithoutHook(id, ContainerStops.GRACE_FORCED);
      return;
    }
    containers.stopWithHook(pod, container, id, address, ContainerStops.GRACE_FORCED,
        failed -> LOG.warn("{}", failed.getMessage()));
  }

  /** Rebuilds as much of the container's specification as its preStop hook needs. */
  private Container specification(String id) throws JsonProcessingException {
    var container = requireNonNull(startupInventory.containerById().get(id));
    var specification = Container.empty().setName(container.getMetadata().getName());
    if (container.containsAnnotations(Labels.PRE_STOP)) {
      var hook = JSON.readTree(container.getAnnotationsOrThrow(Labels.PRE_STOP));
      var ports = JSON.readTree(container.getAnnotationsOrDefault(Labels.PORTS, "[]"));
      specification.editLifecycle().setPreStop(LifecycleHandler.of(hook));
      specification.setPorts(new ListView<>(ports, ContainerPort.VALUES));
    }
    return specification;
  }

  /** A pod in the node's network has no address of its own. */
  private String address(PodSandbox sandbox) throws CriFailure {
    var address = podDependencies.cri().sandboxes().status(sandbox.getId()).getNetwork().getIp();
    return address.isEmpty() ? settings.nodeAddresses().getFirst() : address;
  }
}

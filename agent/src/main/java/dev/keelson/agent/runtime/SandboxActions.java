package dev.keelson.agent.runtime;

import dev.keelson.agent.device.DeviceFailure;
import dev.keelson.agent.device.plugin.AllocationFailure;
import dev.keelson.agent.fencing.FencingFailure;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.runtime.PodThreads.Work;
import dev.keelson.agent.runtime.container.Sandbox;
import dev.keelson.agent.runtime.container.SandboxOperations;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.volume.VolumeFailure;
import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.value.IpSyntax;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, finds and removes the sandboxes of pods. The worker "pod lifecycle" owns it; blocking calls run in each
 * pod's {@link PodTasks}.
 */
final class SandboxActions {
  private static final Logger LOG = LoggerFactory.getLogger(SandboxActions.class);

  /** The delay before the next attempt to create, inspect or remove a sandbox. */
  private static final Duration RETRY = Duration.ofSeconds(5);
  private static final Backoff CREATE_BACKOFF = new Backoff(RETRY, Duration.ofSeconds(30));
  private static final Backoff ALLOCATION_BACKOFF = new Backoff(Duration.ofMillis(500), RETRY);

  private final SandboxOperations sandboxes;
  private final AdmittedPods admittedPods;
  private final SignalSender signalSender;
  private final PodThreads threads;

  SandboxActions(SandboxOperations sandboxes, AdmittedPods admittedPods, SignalSender signalSender,
      PodThreads threads) {
    this.sandboxes = sandboxes;
    this.admittedPods = admittedPods;
    this.signalSender = signalSender;
    this.threads = threads;
  }

  void prepare(RuntimePod pod) {
    if (pod.sandboxId().isPresent()) {
      admittedPods.addAdopted(pod);
      adoptSandbox(pod);
      return;
    }
    if (!admittedPods.admit(pod, () -> retry(pod))) {
      return;
    }
    var object = pod.pod();
    int attempt = pod.nextSandboxAttempt();
    pod.tasks.enqueue(() -> {
      try {
        sandboxes.requireLease(object);
        showFencing(pod, Optional.empty());
        sandboxes.allocateDevices(object);
        pod.taskState.allocationFailures = 0;
        var sandbox = sandboxes.create(object, attempt);
        pod.taskState.sandboxFailures = 0;
        pod.taskState.sandbox = Optional.of(sandbox);
        signalSender.postTask(pod, () -> onCreated(pod, sandbox));
      } catch (FencingFailure failed) {
        showFencing(pod, Optional.of(failed));
        signalSender.warn(pod, failed.reason(), failed.text());
        signalSender.postDelayed(RETRY, () -> retry(pod));
      } catch (AllocationFailure failed) {
        onAllocationFailed(pod, failed);
      } catch (SandboxOperations.SandboxFailure failed) {
        if (failed.reason().equals(VolumeFailure.OVER_LIMIT)) {
          signalSender.post(pod, new Signal.PodRejected(failed.reason(), failed.text()));
          return;
        }
        signalSender.warn(pod, failed.reason(), failed.text());
        var delay = failed.isRefusedByRuntime() ? backoff(pod.taskState.sandboxFailures++) : RETRY;
        signalSender.postDelayed(delay, () -> retry(pod));
      } catch (RuntimeException | StackOverflowError broken) {
        signalSender.warn(pod, "FailedCreatePodSandBox", "Failed to create pod sandbox: " + broken);
        signalSender.postDelayed(RETRY, () -> retry(pod));
      }
    });
  }

  /** Runs in the pod's tasks. */
  private void showFencing(RuntimePod pod, Optional<FencingFailure> failure) {
    if (failure.isPresent() || pod.fencingFailure.isPresent()) {
      pod.fencingFailure = failure;
      signalSender.post(pod, new Signal.Tick());
    }
  }

  /** Runs in the pod's tasks. The first failure gets no event: a device's previous user may still be stopping. */
  private void onAllocationFailed(RuntimePod pod, AllocationFailure failed) {
    if (failed.isPermanent()) {
      signalSender.post(pod, new Signal.PodRejected(AllocationFailure.REJECTED, failed.rejection()));
      return;
    }
    int failures = ++pod.taskState.allocationFailures;
    if (failures > 1) {
      signalSender.warn(pod, "FailedAllocateDevices", "Waiting for devices: " + failed.text());
    }
    signalSender.postDelayed(ALLOCATION_BACKOFF.after(failures), () -> retry(pod));
  }

  /** Returns 5, 5, 10, 20 and then 30 seconds. */
  static Duration backoff(int earlierRefusals) {
    return CREATE_BACKOFF.after(earlierRefusals);
  }

  /** Continues with a sandbox that an earlier agent created. */
  void adoptSandbox(RuntimePod pod) {
    var object = pod.pod();
    var id = pod.sandboxId().orElseThrow();
    int attempt = pod.lastSandboxAttempt();
    // A pod that was adopted while initialising does not wait for the sandbox before it starts a container.
    signalSender.defer(pod, new Signal.ContainersFound(pod.found().keySet()));
    pod.tasks.enqueue(() -> {
      try {
        var sandbox = sandboxes.adopt(object, id, attempt);
        pod.taskState.sandbox = Optional.of(sandbox);
        signalSender.postTask(pod, () -> onAdopted(pod, sandbox));
      } catch (SandboxOperations.SandboxFailure failed) {
        boolean lost = sandboxes.isLost(id);
        signalSender.postDelayed(lost ? Duration.ZERO : RETRY, () -> inspectionFailed(pod, id, lost));
      }
    });
  }

  /** Ignores a sandbox that the relist has found lost meanwhile. */
  private void onAdopted(RuntimePod pod, Sandbox sandbox) {
    if (pod.hasSandbox(sandbox.id())) {
      onCreated(pod, sandbox);
    }
  }

  /** Retries unless the sandbox is known to be lost, because a brief runtime outage says nothing about the pod. */
  private void inspectionFailed(RuntimePod pod, String id, boolean lost) {
    if (pod.run().hasEnded() || !pod.hasSandbox(id)) {
      return;
    }
    if (!lost) {
      adoptSandbox(pod);
    } else if (pod.run().isSandboxed()) {
      onLost(pod, id);
    } else {
      stop(pod, id);
      prepare(pod);
    }
  }

  private void retry(RuntimePod pod) {
    if (!pod.run().hasEnded() && !pod.isDeleted()) {
      prepare(pod);
    }
  }

  private void onCreated(RuntimePod pod, Sandbox sandbox) {
    if (pod.isDeleted() || pod.run().hasEnded()) {
      return; // The queued task that removes the pod also removes this sandbox.
    }
    pod.sandboxReady(sandbox.id());
    signalSender.handle(pod, new Signal.SandboxCreated(sandbox.addresses()));
    if (!pod.found().isEmpty()) {
      signalSender.handle(pod, new Signal.ContainersFound(pod.found().keySet()));
    }
  }

  /** Checks the pod's sandbox if it may have stopped. */
  void checkStopped(RuntimePod pod, Predicate<String> stopped) {
    pod.sandboxId().filter(id -> pod.run().isSandboxed() && stopped.test(id)).ifPresent(id ->
        threads.startUnlessRunning(id, () -> {
          if (sandboxes.isLost(id)) {
            signalSender.postTask(pod, () -> onLost(pod, id));
          }
        }));
  }

  /** Recreates the sandbox if its address is in a former network of this node, which is now routed elsewhere. */
  void recreateIfIn(RuntimePod pod, List<String> formerNetworks) {
    if (!pod.run().spec().hostNetwork() && formerNetworks.stream().anyMatch(
        network -> pod.run().addresses().stream().anyMatch(address -> isIn(network, address)))) {
      pod.sandboxId().ifPresent(id -> onLost(pod, id));
    }
  }

  private static boolean isIn(String network, String address) {
    return IpSyntax.contains(network, address + (IpSyntax.isV6(address) ? "/128" : "/32"));
  }

  private void onLost(RuntimePod pod, String id) {
    if (pod.hasSandbox(id) && pod.run().isSandboxed()) {
      stop(pod, id);
      signalSender.handle(pod, new Signal.SandboxLost());
    }
  }

  /** Only stops the sandbox, to keep the exit codes. It is removed when the pod gets a new one or terminates. */
  private void stop(RuntimePod pod, String id) {
    pod.dropSandbox();
    pod.tasks.enqueue(() -> {
      pod.taskState.sandbox = Optional.empty();
      try {
        sandboxes.stop(id);
      } catch (CriFailure failed) {
        warnNotRemoved(pod, failed); // It is tried again before the next sandbox is created.
      }
    });
  }

  private void warnNotRemoved(RuntimePod pod, CriFailure failed) {
    signalSender.warn(pod, ContainerStops.FAILED_KILL, "Failed to remove pod sandbox: " + failed.textWithCode());
  }

  /** Releases everything that a terminated pod holds. Its logs remain until it is removed from the API. */
  void cleanUp(RuntimePod pod) {
    pod.dropSandbox();
    var uid = pod.uid();
    sandboxes.cancelVolumeWait(uid);
    pod.tasks.enqueue(() -> {
      pod.taskState.sandbox = Optional.empty();
      try {
        sandboxes.removeSandboxes(uid);
        sandboxes.releaseDevices(uid);
        sandboxes.unpublishVolumes(uid);
        sandboxes.release(uid);
        signalSender.post(pod, new Signal.SandboxRemoved());
      } catch (CriFailure failed) {
        warnNotRemoved(pod, failed);
        retryCleanUp(pod);
      } catch (VolumeFailure failed) {
        signalSender.warn(pod, "FailedUnmount", failed.text());
        retryCleanUp(pod);
      } catch (DeviceFailure failed) {
        signalSender.warn(
            pod, "FailedUnprepareDynamicResources", "Failed to unprepare dynamic resources: " + failed.text());
        retryCleanUp(pod);
      } catch (RuntimeException | StackOverflowError broken) {
        LOG.atError().addKeyValue("pod", uid).setCause(broken).log("Failed to clean up a terminated pod; will retry");
        retryCleanUp(pod);
      }
    });
  }

  /**
   * Stops retrying once the pod is gone: {@link #removeDeletedPod} takes over, and a new static pod may have the uid.
   */
  private void retryCleanUp(RuntimePod pod) {
    signalSender.postDelayed(RETRY, () -> {
      if (!pod.isDeleted()) {
        cleanUp(pod);
      }
    });
  }

  /**
   * Runs {@code awaitExits}, then removes all that is left of a pod that was deleted from the API, including its logs.
   */
  void removeDeletedPod(RuntimePod pod, Work awaitExits) {
    pod.dropSandbox();
    var object = pod.pod();
    var uid = pod.uid();
    sandboxes.cancelVolumeWait(uid);
    pod.tasks.enqueueRemoval(() -> {
      awaitExits.run();
      sandboxes.removeOrphans(uid);
      sandboxes.release(uid);
      sandboxes.deleteLogs(object);
    });
  }
}

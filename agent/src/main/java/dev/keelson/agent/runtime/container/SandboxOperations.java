package dev.keelson.agent.runtime.container;

import dev.keelson.agent.device.DeviceFailure;
import dev.keelson.agent.device.plugin.AllocationFailure;
import dev.keelson.agent.fencing.FencingFailure;
import dev.keelson.agent.node.HandlerFeatures;
import dev.keelson.agent.pod.environment.DnsConfig;
import dev.keelson.agent.pod.environment.PodDns;
import dev.keelson.agent.runtime.config.Labels;
import dev.keelson.agent.runtime.config.Namespaces;
import dev.keelson.agent.runtime.config.SandboxConfig;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.PodIP;
import dev.keelson.agent.runtime.cri.proto.PodSandbox;
import dev.keelson.agent.runtime.cri.proto.PodSandboxConfig;
import dev.keelson.agent.runtime.cri.proto.PodSandboxState;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStatus;
import dev.keelson.agent.volume.VolumeFailure;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.node.v1.RuntimeClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and removes the sandboxes of pods. Thread-safe; blocks the calling pod thread. */
public final class SandboxOperations {

  private static final Logger LOG = LoggerFactory.getLogger(SandboxOperations.class);

  private final PodDependencies podDependencies;
  private final RuntimeSettings settings;
  private final Retries retries;
  private final IdRanges idRanges;

  public SandboxOperations(PodDependencies podDependencies, RuntimeSettings settings, InstantSource clock) {
    this.podDependencies = podDependencies;
    this.settings = settings;
    this.retries = new Retries(clock);
    this.idRanges = new IdRanges(settings.pods(), Path.of("/etc"));
  }

  /** The sandbox could not be created. It is safe to try again. */
  public static final class SandboxFailure extends Exception {
    private final String reason;
    private final boolean refusedByRuntime;

    SandboxFailure(String reason, String message) {
      this(reason, message, false);
    }

    SandboxFailure(String reason, String message, boolean refusedByRuntime) {
      super(message);
      this.reason = reason;
      this.refusedByRuntime = refusedByRuntime;
    }

    /** Whether the runtime has tried and failed. Such attempts are expensive, because they run the CNI plugins. */
    public boolean isRefusedByRuntime() {
      return refusedByRuntime;
    }

    public String reason() {
      return reason;
    }

    public String text() {
      return String.valueOf(getMessage());
    }
  }

  /** Must precede {@link #create}: a fenced pod may have been replaced, and must then not even mount its volumes. */
  public void requireLease(Pod pod) throws FencingFailure {
    podDependencies.fence().require(pod, podDependencies.cgroups().directory(pod));
  }

  /** Must precede {@link #create}: a CNI plugin may ask the pod resources API for the pod's devices. */
  public void allocateDevices(Pod pod) throws AllocationFailure, InterruptedException {
    podDependencies.pluginDevices().allocate(pod);
  }

  public Sandbox create(Pod pod, int attempt) throws SandboxFailure, InterruptedException {
    try {
      requireNetwork(pod);
      podDependencies.volumes().prepare(pod);
      podDependencies.devices().prepare(pod);
      if (attempt > 0) {
        removeFormer(pod.uid());
      }
      var handler = handler(pod);
      allocateIdRange(pod, handler);
      var config = config(pod, attempt, createCgroup(pod));
      Files.createDirectories(Path.of(config.getLogDirectory()));
      return withAddresses(pod, config, podDependencies.cri().sandboxes().run(config, handler));
    } catch (DeviceFailure failed) {
      throw new SandboxFailure(
          "FailedPrepareDynamicResources", "Failed to prepare dynamic resources: " + failed.text());
    } catch (VolumeFailure failed) {
      throw new SandboxFailure(failed.reason(), failed.text());
    } catch (CriFailure failed) {
      throw new SandboxFailure("FailedCreatePodSandBox", "Failed to create pod sandbox: " + failed.textWithCode(),
          !failed.isTransient());
    } catch (IOException failed) {
      throw new SandboxFailure("FailedCreatePodContainer", "unable to ensure pod container exists: " + failed);
    }
  }

  private void requireNetwork(Pod pod) throws SandboxFailure, CriFailure {
    if (!pod.spec().hostNetwork()) {
      var problem = new RuntimeState(podDependencies.cri().status()).networkProblem();
      if (problem.isPresent()) {
        throw new SandboxFailure("NetworkNotReady", "network is not ready: " + problem.get());
      }
    }
  }

  /**
   * containerd 1.x keeps a sandbox whose network could be neither set up nor torn down. While such a sandbox cannot be
   * removed, the pod gets no other, or each attempt would leak one.
   */
  private void removeFormer(String podUid) throws CriFailure {
    var sandboxes = podDependencies.cri().sandboxes();
    for (var former : sandboxes.list(Labels.POD_UID, podUid)) {
      if (Inventory.podUid(former).equals(podUid)) {
        sandboxes.stopAndRemove(former.getId());
      }
    }
  }

  /** Returns the handler of the pod's RuntimeClass. If that is missing, the pod must not use another handler. */
  private String handler(Pod pod) throws SandboxFailure, InterruptedException {
    var name = pod.spec().runtimeClassName().orElse("");
    if (name.isEmpty()) {
      return "";
    }
    return podDependencies.objects().object(RuntimeClass.TYPE, ObjectKey.of(name))
        .map(RuntimeClass::handler)
        .orElseThrow(() -> new SandboxFailure("FailedCreatePodSandBox",
            "Failed to create pod sandbox: RuntimeClass \"" + name + "\" not found"));
  }

  /** Allocates ids for a user namespace. Fails if the runtime has none, since it would run the pod as real root. */
  private void allocateIdRange(Pod pod, String handler) throws SandboxFailure, CriFailure {
    if (!Namespaces.hasUserNamespace(pod.spec())) {
      return;
    }
    var state = new RuntimeState(podDependencies.cri().status());
    if (state.handler(handler).filter(HandlerFeatures::userNamespaces).isEmpty()) {
      throw new SandboxFailure("FailedCreatePodSandBox", "Failed to create pod sandbox: can't set `spec.hostUsers:"
          + " false`, " + (handler.isEmpty() ? "runtime" : "RuntimeClass handler \"" + handler + "\"")
          + " does not support user namespaces; use containerd 2.0 with runc 1.2 or crun 1.9, or later versions");
    }
    try {
      idRanges.allocate(pod.uid());
    } catch (IOException failed) {
      throw new SandboxFailure("FailedCreatePodSandBox", "Failed to create pod sandbox: " + failed.getMessage());
    }
  }

  /** Removes the new sandbox if its addresses cannot be read, because the pod would be unreachable without an error. */
  private Sandbox withAddresses(Pod pod, PodSandboxConfig config, String id) throws CriFailure, InterruptedException {
    try {
      return new Sandbox(id, config, pod.spec().hostNetwork() ? settings.nodeAddresses()
          : addresses(podDependencies.cri().sandboxes().status(id)));
    } catch (CriFailure failed) {
      removeSandbox(id);
      throw failed;
    }
  }

  /** Adopts a sandbox that an earlier agent created, unless it has stopped: it may then have no address. */
  public Sandbox adopt(Pod pod, String id, int attempt) throws SandboxFailure {
    try {
      var status = podDependencies.cri().sandboxes().status(id);
      if (status.getState() != PodSandboxState.SANDBOX_READY) {
        throw new SandboxFailure("FailedCreatePodSandBox", "The pod sandbox has stopped");
      }
      return new Sandbox(id, config(pod, attempt, podDependencies.cgroups().prepare(pod)),
          pod.spec().hostNetwork() ? settings.nodeAddresses() : addresses(status));
    } catch (CriFailure | IOException failed) {
      throw new SandboxFailure("FailedCreatePodSandBox", "Failed to inspect pod sandbox: " + failed.getMessage());
    }
  }

  private static List<String> addresses(PodSandboxStatus status) {
    var network = status.getNetwork();
    return Stream.concat(Stream.of(network.getIp()), network.getAdditionalIpsList().stream().map(PodIP::getIp))
        .filter(address -> !address.isEmpty()).toList();
  }

  private PodSandboxConfig config(Pod pod, int attempt, String cgroupParent) throws IOException {
    var config = SandboxConfig.of(pod, attempt, dns(pod), settings.domain(), cgroupParent, settings.logsOf(pod));
    var first = Namespaces.hasUserNamespace(pod.spec()) ? idRanges.find(pod.uid()) : OptionalLong.empty();
    return first.isEmpty() ? config : SandboxConfig.withUserNamespace(config, first.getAsLong(), IdRanges.LENGTH);
  }

  private DnsConfig dns(Pod pod) throws IOException {
    return PodDns.of(pod, settings.dns(), settings.domain(), settings.resolvers().read(), settings.nodeAddresses());
  }

  /** Whether the sandbox can no longer be used; false if that is unknown. */
  public boolean isLost(String id) {
    try {
      return podDependencies.cri().sandboxes().status(id).getState() != PodSandboxState.SANDBOX_READY;
    } catch (CriFailure failed) {
      return failed.isNotFound();
    }
  }

  /**
   * Removes the sandbox and its containers. The logs remain for inspection. A removal implies a stop, and containerd
   * tears the network down at each stop, so a separate stop is sent only if the removal fails.
   */
  public void removeSandbox(String id) throws CriFailure, InterruptedException {
    try {
      podDependencies.cri().sandboxes().remove(id);
      return;
    } catch (CriFailure refused) {
      LOG.atDebug().addKeyValue("sandbox", id).log("Failed to remove sandbox; stopping it first: {}", refused.text());
    }
    stop(id);
    retries.untilSuccess("remove pod sandbox " + id, () -> podDependencies.cri().sandboxes().remove(id));
  }

  /** Kills the sandbox's containers, whose statuses remain, and releases its addresses. */
  public void stop(String id) throws CriFailure, InterruptedException {
    retries.untilSuccess("stop pod sandbox " + id, () -> podDependencies.cri().sandboxes().stop(id));
  }

  /** Removes all sandboxes of a pod, including those whose creation was never confirmed. */
  public void removeSandboxes(String podUid) throws CriFailure, InterruptedException {
    var all = new ArrayList<String>();
    retries.untilSuccess("list the pod sandboxes", () -> podDependencies.cri().sandboxes().list(Labels.POD_UID, podUid)
        .stream().filter(each -> Inventory.podUid(each).equals(podUid)).map(PodSandbox::getId).forEach(all::add));
    for (var id : all) {
      removeSandbox(id);
    }
  }

  /** Like {@link #removeSandbox}, but does not give up. */
  public void removeOrphan(String id) throws InterruptedException {
    retryForever(() -> removeSandbox(id));
  }

  /** Like {@link #removeSandboxes}, but does not give up. */
  public void removeOrphans(String podUid) throws InterruptedException {
    retryForever(() -> removeSandboxes(podUid));
  }

  /** Never gives up: nothing else retries for an untracked pod, and its volumes must stay while it may run. */
  private static void retryForever(Retries.Request removal) throws InterruptedException {
    while (true) {
      try {
        removal.run();
        return;
      } catch (CriFailure logged) {
        // Each round takes a minute, and logs an error.
      }
    }
  }

  /** Cancels the wait for the volumes of a pod that has terminated. Does not block. */
  public void cancelVolumeWait(String uid) {
    podDependencies.volumes().cancelWait(uid);
  }

  /** A pod stays in the API until this has succeeded. */
  public void unpublishVolumes(String uid) throws VolumeFailure, InterruptedException {
    podDependencies.volumes().unpublish(uid);
  }

  /** Unprepares the DRA devices. The pod stays in the API until that has succeeded. */
  public void releaseDevices(String uid) throws DeviceFailure, InterruptedException {
    podDependencies.devices().release(uid);
  }

  /** Removes the pod's volumes and cgroups, and has its remaining devices unprepared. Its logs stay. */
  public void release(String uid) {
    podDependencies.fence().release(uid);
    podDependencies.pluginDevices().release(uid);
    podDependencies.devices().releaseEventually(uid);
    podDependencies.volumes().remove(uid);
    try (var _ = podDependencies.metrics().cgroup("destroy")) {
      podDependencies.cgroups().remove(uid);
    } catch (IOException busy) {
      // A process in the cgroup is still exiting; the cleanup at the next start removes it.
    }
  }

  private String createCgroup(Pod pod) throws IOException {
    try (var _ = podDependencies.metrics().cgroup("create")) {
      return podDependencies.cgroups().prepare(pod);
    }
  }

  public void deleteLogs(Pod pod) {
    delete(settings.logsOf(pod));
  }

  private static void delete(Path directory) {
    if (!Files.exists(directory)) {
      return;
    }
    try (var files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException gone) {
      // It was already removed.
    }
  }
}

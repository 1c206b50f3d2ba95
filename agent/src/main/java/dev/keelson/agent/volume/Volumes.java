package dev.keelson.agent.volume;

import dev.keelson.agent.csi.CsiDrivers;
import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.mount.CsiVolumes;
import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.pod.environment.EnvFile;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Manages the volumes of a node's pods. Connects {@link VolumeSetup}, {@link VolumeRefresh}, {@link VolumeRemoval} and
 * {@link VolumeStatistics}, which do the work. Thread-safe; operations for the same pod run one after another.
 */
public final class Volumes implements AutoCloseable {
  /** How long a pod waits for CSI drivers before it gets an event; a little longer than one call may take. */
  private static final Duration DRIVER_WAIT = Duration.ofSeconds(123);

  /** The shorter wait for an ephemeral container, which blocks the pod's other containers meanwhile. */
  private static final Duration ADDED_DRIVER_WAIT = Duration.ofSeconds(10);

  /** Pods are updated one after another, because an update holds the files of a volume in the heap. */
  private static final Duration UPDATE_WAIT_PER_POD = Duration.ofSeconds(1);

  private final Path pods;
  private final Tokens tokens;
  private final VolumeSetup setup;
  private final VolumeStatistics statistics;
  private final VolumeRefresh refresh;
  private final VolumeRemoval removal;
  private final KeyedLocks<String> podLocks = new KeyedLocks<>();
  private final RefreshScheduler updates = new RefreshScheduler(this::update, () -> updateAll(UPDATE_WAIT_PER_POD),
      Workers.SYSTEM);
  private final Reporting reporting = new Reporting();
  private final Linux linux;
  private final SubPaths subPaths;
  private final CsiVolumes csi;
  private final Nfs nfs;
  private final VolumeHomes homes;

  /** The uids of the pods that had a directory when the agent started. */
  private final List<String> uidsAtStart;
  /** Whether the last {@link #checkNode} has failed. */
  private volatile boolean failing;

  Volumes(Path podsDirectory, ApiClient client, String nodeName, long memoryBytes, InstantSource clock, Linux linux,
      PluginDirectories plugins) throws IOException {
    this.pods = podsDirectory.toRealPath(); // the kernel names mounts by their real paths
    this.homes = new VolumeHomes(podsDirectory.resolveSibling("volumes"), pods, linux);
    try (var directories = Files.list(pods)) {
      this.uidsAtStart = directories.map(directory -> directory.getFileName().toString()).toList();
    }
    this.linux = linux;
    var mounting = new Mounting(linux);
    this.subPaths = new SubPaths(linux);
    this.nfs = new Nfs(mounting);
    var operations = new StorageOperations();
    this.tokens = new Tokens(client, clock);
    var objects = new ReferencedObjects(client);
    this.csi = new CsiVolumes(pods, plugins, client, objects, nodeName,
        new DriverHost(tokens, reporting, operations, this::released), clock);
    var driverVolume = new DriverVolume(csi);
    var claim = new ClaimVolume(objects, nodeName, new ClaimGroups(pods, reporting), driverVolume, nfs, homes);
    Function<ReferencedObjects, VolumeKinds> kindsReading = reader -> new VolumeKinds(
        new Projection(reader, tokens, new NodeResources(reader, nodeName)), mounting, memoryBytes, clock, nfs,
        driverVolume, claim);
    var kinds = kindsReading.apply(objects);
    this.statistics =
        new VolumeStatistics(pods, kinds, csi, nfs, new NfsStatistics(pods, nfs, linux, clock), linux, operations);
    this.setup = new VolumeSetup(pods, kinds, subPaths, csi, statistics, clock);
    this.removal = new VolumeRemoval(pods, podLocks, subPaths, mounting, csi);
    this.refresh = new VolumeRefresh(
        pods, podLocks, updates, kinds, () -> kindsReading.apply(objects.round()), nfs, removal, reporting);
  }

  /** Called when the drivers have unpublished all volumes of the pod. */
  private void released(String podUid) {
    removal.retry(podUid);
  }

  /** Sets the receivers for problems of running pods, and for problems that affect all pods. */
  public void reportTo(EventRecorder events, PartHealth health) {
    reporting.setTargets(events, health);
  }

  public VolumeHomes homes() {
    return homes;
  }

  /** Returns the handler of CSI drivers, for the plugin registry. */
  public CsiDrivers drivers() {
    return csi.drivers();
  }

  /** Runs the periodic round; see {@link VolumeRefresh#updateAll}. */
  void updateAll(Duration waitPerPod) {
    checkNode(true);
    try {
      refresh.updateAll(waitPerPod);
      removal.retryAll();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Checks what every pod needs: a writable directory, and a mount table that the OCI runtime can read. */
  private void checkNode(boolean readsMounts) {
    try {
      pods.getFileSystem().provider().checkAccess(pods, AccessMode.WRITE);
      if (readsMounts || failing) {
        subPaths.detachOverlong(pods);
      }
      failing = false;
      reporting.health().working();
    } catch (IOException failed) {
      failing = true;
      reporting.health().failing("cannot write to " + pods + " or read the mount table: " + failed);
    }
  }

  /**
   * Finds the existing volumes, and starts the periodic updates.
   *
   * @param podsDirectory contains a directory for each pod, named by its uid; local volumes are beside it
   * @param memoryBytes the node's allocatable memory
   */
  public static Volumes open(Path podsDirectory, ApiClient client, String nodeName, long memoryBytes,
      InstantSource clock, PluginDirectories plugins) throws IOException {
    var pods = Files.createDirectories(podsDirectory).toRealPath();
    Permissions.set(pods, Permissions.PRIVATE_DIRECTORY); // it holds secret files whose own modes let anyone read them
    var volumes = new Volumes(podsDirectory, client, nodeName, memoryBytes, clock, new NativeLinux(), plugins);
    volumes.drivers().start();
    volumes.updates.start();
    return volumes;
  }

  /** Sets up the missing volumes of a pod's init and main containers. May be retried after a failure. */
  public void prepare(Pod pod) throws VolumeFailure, InterruptedException {
    checkNode(subPaths.mayExist());
    podLocks.lock(pod.uid());
    try {
      removal.cancel(pod.uid()); // a static pod returns with the same uid
      updates.track(pod.uid(), pod);
      for (var volume : UsedVolumes.atStart(pod)) {
        setup.prepare(pod, volume);
      }
    } finally {
      podLocks.unlock(pod.uid());
    }
    setup.awaitDrivers(pod, UsedVolumes.atStart(pod), DRIVER_WAIT); // without the lock, which token renewal needs
  }

  /** Ends {@link #prepare}'s wait for drivers and servers; the pod must be removed afterwards. Does not block. */
  public void cancelWait(String podUid) {
    csi.abandon(podUid);
    nfs.cancelMounts(new PodDirectory(pods.resolve(podUid)));
  }

  /** Returns the CSI and NFS volumes whose usage is known, by pod uid. Waits two seconds at most. */
  public Map<String, List<MeasuredVolume>> measured(Collection<Pod> known) {
    return statistics.measured(known);
  }

  VolumeStatistics statistics() {
    return statistics;
  }

  /** Sets up volumes that only ephemeral containers use, and returns the mounts. The variables expand subPathExpr. */
  public List<MountPoint> mounts(Pod pod, Container container, Map<String, String> environment)
      throws VolumeFailure, InterruptedException {
    checkNode(subPaths.mayExist());
    podLocks.lock(pod.uid());
    try {
      var added = UsedVolumes.addedBy(pod, container);
      for (var volume : added) {
        setup.prepare(pod, volume);
      }
      setup.awaitDrivers(pod, added, ADDED_DRIVER_WAIT);
      return setup.mounts(pod, container, environment);
    } finally {
      podLocks.unlock(pod.uid());
    }
  }

  /** Returns a container's raw block volumes. Call {@link #mounts} first. */
  public List<BlockDevice> devices(Pod pod, Container container) throws VolumeFailure, InterruptedException {
    return setup.devices(pod, container);
  }

  /** Reads the files that {@code fileKeyRef}s name, from the pod's {@code emptyDir} volumes. */
  public EnvFile.Reader envFiles(Pod pod) {
    return new EnvFiles(linux, PodDirectory.of(pods, pod));
  }

  /** Keeps the files of a changed or adopted pod up to date from now on. */
  public void refresh(Pod pod) {
    updates.podChanged(pod.uid(), pod);
  }

  /** Renews all service account tokens after a key rotation. Tries every pod, then throws if one has failed. */
  public void renewTokens() throws IOException, InterruptedException {
    tokens.forgetAll();
    refresh.renewTokens();
  }

  private void update(Pod pod) {
    refresh.update(pod);
  }

  /** Unpublishes the CSI volumes of a terminated pod, and waits for that. Failures are retried in the background. */
  public void unpublish(String podUid) throws VolumeFailure, InterruptedException {
    if (csi.has(podUid)) {
      remove(podUid);
      try {
        csi.awaitReleased(podUid, DRIVER_WAIT);
      } catch (CsiFailure failed) {
        throw VolumeFailure.of(failed);
      }
    }
  }

  /** Unmounts and deletes everything that is the pod's own. If that fails, it is retried every minute. */
  public void remove(String podUid) {
    try {
      podLocks.lock(podUid);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt(); // the next agent removes it
      return;
    }
    try {
      updates.forget(podUid);
      tokens.forget(podUid);
      removal.delete(podUid);
    } finally {
      podLocks.unlock(podUid);
    }
  }

  /**
   * Returns the disk usage of a pod's directory: volumes, {@code /etc/hosts} and termination messages, but neither
   * volumes in memory nor the data of claims. Zero for an unknown pod.
   */
  public Footprint footprint(String podUid) throws IOException {
    return FileTree.footprint(pods.resolve(podUid));
  }

  /** Returns the eviction message if one of the pod's {@code emptyDir}s exceeds its limit. */
  public Optional<String> sizeLimitViolation(Pod pod) throws IOException {
    return EmptyDirLimits.violation(PodDirectory.of(pods, pod), pod);
  }

  /** Removes the volumes of pods that were deleted while no agent ran. {@code uids} lists all remaining pods. */
  public void removeOthers(Collection<String> uids) {
    uidsAtStart.stream().filter(uid -> !uids.contains(uid)).forEach(this::remove);
    csi.allPodsKnown();
  }

  @Override
  public void close() {
    updates.close();
    csi.close();
  }
}

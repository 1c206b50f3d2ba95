package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.csi.CsiDrivers;
import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.mount.CsiVolumes;
import dev.keelson.agent.csi.mount.VolumeStats;
import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.Space;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.EnvFile;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.object.Metadata;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The volumes of a node's pods. Any thread; operations for the same pod run one after another. */
public final class Volumes implements AutoCloseable {
  /** How long a pod waits for CSI drivers before it gets an event; a little longer than one call may take. */
  private static final Duration DRIVER_WAIT = Duration.ofSeconds(123);

  /** The same for an ephemeral container, behind which the pod's other containers wait. */
  private static final Duration ADDED_DRIVER_WAIT = Duration.ofSeconds(10);

  /** Pods take turns, because an update holds the files of a volume in the heap. */
  private static final Duration UPDATE_TURN = Duration.ofSeconds(1);

  private final Path pods;
  private final Tokens tokens;
  private final VolumeKinds kinds;
  private final VolumeRefresh refresh;
  private final VolumeRemoval removal;
  private final KeyedLocks<String> busy = new KeyedLocks<>();
  private final Updates updates = new Updates(this::update, () -> updateAll(UPDATE_TURN));
  private final Reporting reporting = new Reporting();
  private final StorageOperations operations = new StorageOperations();
  private final InstantSource clock;
  private final Linux linux;
  private final Mounting mounting;
  private final SubPaths parts;
  private final CsiVolumes csi;
  private final Nfs nfs;
  private final NfsStatistics nfsStatistics;

  /** Uids of pods that had something here when the agent started. */
  private final List<String> found;

  Volumes(Path pods, ApiClient client, String nodeName, long memoryBytes, InstantSource clock, Linux linux,
      PluginDirectories plugins) throws IOException {
    this.pods = pods;
    try (var directories = Files.list(pods)) {
      this.found = directories.map(directory -> directory.getFileName().toString()).toList();
    }
    this.clock = clock;
    this.linux = linux;
    this.mounting = new Mounting(linux);
    this.parts = new SubPaths(linux);
    this.nfs = new Nfs(mounting);
    this.nfsStatistics = new NfsStatistics(pods, nfs, linux, clock);
    this.tokens = new Tokens(client, clock);
    var objects = new ReferencedObjects(client);
    this.csi = new CsiVolumes(pods, plugins, client, objects, nodeName,
        new DriverHost(tokens, reporting, operations, this::released), clock);
    var ofDrivers = new DriverVolume(csi);
    this.kinds = new VolumeKinds(new Projection(objects, tokens, new NodeResources(objects, nodeName)), mounting,
        memoryBytes, clock, nfs, ofDrivers,
        new Claim(objects, nodeName, new ClaimGroups(pods, reporting), ofDrivers, nfs));
    this.refresh = new VolumeRefresh(kinds, reporting);
    this.removal = new VolumeRemoval(pods, busy, parts, mounting, csi);
  }

  /** The drivers have unpublished all volumes of the pod. */
  private void released(String podUid) {
    removal.retry(podUid);
  }

  /** Sets who is notified of problems with running pods, and of those that affect all pods. */
  public void reportTo(EventRecorder events, PartHealth health) {
    reporting.to(events, health);
  }

  /** For the registry of plugins. */
  public CsiDrivers drivers() {
    return csi.drivers();
  }

  /**
   * The periodic round. It passes over a pod that is busy, which may last long if the pod has many files.
   *
   * @param turn how long the next pod waits for the previous one, whose update then continues in the background
   */
  void updateAll(Duration turn) {
    checkNode();
    for (var pod : updates.pods()) {
      if (busy.tryLock(Metadata.uid(pod))) {
        try {
          var _ = Thread.ofVirtual().name("volume update").start(() -> updateAndUnlock(pod)).join(turn);
        } catch (InterruptedException ending) {
          Thread.currentThread().interrupt();
          return;
        }
      }
    }
    removal.retryAll();
  }

  /** Every pod needs a directory, and a mount table that the agent and the OCI runtime can read. */
  private void checkNode() {
    try {
      pods.getFileSystem().provider().checkAccess(pods, AccessMode.WRITE);
      parts.detachOverlong(pods);
      reporting.health().working();
    } catch (IOException failed) {
      reporting.health().failing("cannot write to " + pods + " or read the mount table: " + failed);
    }
  }

  /**
   * Finds existing volumes.
   *
   * @param podsDirectory has a directory for each pod, named by its uid
   * @param memoryBytes what the node has for pods
   */
  public static Volumes open(Path podsDirectory, ApiClient client, String nodeName, long memoryBytes,
      InstantSource clock, PluginDirectories plugins) throws IOException {
    // The kernel names mounts by their real paths.
    var pods = Files.createDirectories(podsDirectory).toRealPath();
    Permissions.set(pods, Permissions.PRIVATE_DIRECTORY); // secrets are there, which every container may read
    var volumes = new Volumes(pods, client, nodeName, memoryBytes, clock, new NativeLinux(), plugins);
    volumes.drivers().start();
    volumes.updates.start();
    return volumes;
  }

  /**
   * Makes the volumes that a pod's own containers use and that are not there yet. What fails may be there when this is
   * tried again.
   */
  public void prepare(ObjectNode pod) throws VolumeFailure, InterruptedException {
    checkNode();
    busy.lock(Metadata.uid(pod));
    try {
      removal.cancel(Metadata.uid(pod)); // a static pod returns with the same uid
      updates.making(Metadata.uid(pod), pod);
      for (var volume : UsedVolumes.atStart(pod)) {
        prepare(pod, volume);
      }
    } finally {
      busy.unlock(Metadata.uid(pod));
    }
    awaitDrivers(pod, UsedVolumes.atStart(pod), DRIVER_WAIT); // without the lock, which the renewal of tokens needs
  }

  private void awaitDrivers(ObjectNode pod, List<JsonNode> volumes, Duration limit)
      throws VolumeFailure, InterruptedException {
    try {
      csi.awaitMounted(Metadata.uid(pod), volumes.stream().map(volume -> volume.path("name").asText()).toList(), limit);
    } catch (CsiFailure failed) {
      throw csi.isOverLimit(Metadata.uid(pod)) ? VolumeFailure.overLimit(Metadata.name(pod)) : VolumeFailure.of(failed);
    }
  }

  /** Ends {@link #prepare}'s wait for drivers and servers; the pod must be removed afterwards. Does not block. */
  public void abandon(String podUid) {
    csi.abandon(podUid);
    nfs.abandon(new PodDirectory(pods.resolve(podUid)));
  }

  private void prepare(ObjectNode pod, JsonNode volume) throws VolumeFailure, InterruptedException {
    var began = clock.instant();
    boolean succeeded = false;
    try {
      attempt(volume, () -> kinds.of(volume).prepare(directory(pod), pod, volume));
      succeeded = true;
    } finally {
      if (csi.driver(Metadata.uid(pod), volume.path("name").asText()).isEmpty()) { // its worker counts the attempts
        operations.mounted(plugin(pod, volume), succeeded, Duration.between(began, clock.instant()));
      }
    }
  }

  /** Kubelet's name for the type of a volume that has no driver. */
  Optional<String> plugin(ObjectNode pod, JsonNode volume) {
    return nfs.has(directory(pod), volume) ? Optional.of(StorageOperations.NFS) : StorageOperations.plugin(volume);
  }

  /** Where a volume is; empty unless it is set up. Does not wait for a pod that is busy. */
  Optional<Path> prepared(ObjectNode pod, JsonNode volume) {
    try {
      var place = kinds.of(volume).place(directory(pod), volume);
      boolean present = nfs.has(directory(pod), volume) ? mounting.isMounted(place)
          : Files.isDirectory(directory(pod).directory()) && Files.exists(place);
      return present ? Optional.of(place) : Optional.empty();
    } catch (ConfigFailure | IOException | RuntimeException absent) {
      return Optional.empty();
    }
  }

  CsiVolumes csi() {
    return csi;
  }

  /** The CSI and NFS volumes whose usage is known, by the uids of these pods. Waits two seconds at most. */
  public Map<String, List<MeasuredVolume>> measured(Collection<ObjectNode> known) {
    var statistics = new HashMap<String, Map<String, VolumeStats>>();
    csi.statistics().forEach((uid, byName) -> statistics.put(uid, new HashMap<>(byName)));
    nfsStatistics.of(known)
        .forEach((key, stats) -> statistics.computeIfAbsent(key.podUid(), _ -> new HashMap<>()).put(key.name(), stats));
    var measured = new HashMap<String, List<MeasuredVolume>>();
    for (var pod : known) {
      statistics.getOrDefault(Metadata.uid(pod), Map.of()).forEach((name, stats) -> {
        var claim = volume(pod, name).filter(Claim::isClaim).map(volume -> Claim.name(pod, volume));
        measured.computeIfAbsent(Metadata.uid(pod), _ -> new ArrayList<>()).add(new MeasuredVolume(name, claim, stats));
      });
    }
    return measured;
  }

  Space space(Path path) throws IOException {
    return linux.space(path);
  }

  StorageOperations operations() {
    return operations;
  }

  /** A piece of work for one volume. */
  private interface Step {
    void run() throws ConfigFailure, IOException, InterruptedException;
  }

  /** Whatever fails, even unexpectedly, is a failure of this volume or mount and of nothing else. */
  private void attempt(JsonNode named, Step step) throws VolumeFailure, InterruptedException {
    try {
      step.run();
    } catch (ConfigFailure | IOException | RuntimeException failed) {
      throw VolumeFailure.of(named.path("name").asText(), failed);
    }
  }

  /**
   * What a container finds mounted. Volumes that only ephemeral containers use are made now.
   *
   * @param environment its variables, for {@code subPathExpr}
   */
  public List<MountPoint> mounts(ObjectNode pod, JsonNode container, Map<String, String> environment)
      throws VolumeFailure, InterruptedException {
    checkNode();
    busy.lock(Metadata.uid(pod));
    try {
      var added = UsedVolumes.addedBy(pod, container);
      for (var volume : added) {
        prepare(pod, volume);
      }
      awaitDrivers(pod, added, ADDED_DRIVER_WAIT);
      var mounts = new ContainerMounts(directory(pod), parts, container.path("name").asText(), environment);
      var wanted = container.path("volumeMounts");
      for (var mount : wanted) {
        attempt(mount, () -> {
          var volume = volume(pod, mount.path("name").asText())
              .orElseThrow(() -> new ConfigFailure("the pod has no volume with this name"));
          mounts.add(mount, volume, kinds.of(volume));
        });
      }
      for (int i = 0; i < wanted.size(); i++) {
        int index = i;
        attempt(wanted.get(i), () -> mounts.makeMountPoint(index));
      }
      return mounts.points();
    } finally {
      busy.unlock(Metadata.uid(pod));
    }
  }

  /** A container's raw block volumes, after its {@link #mounts}. */
  public List<BlockDevice> devices(ObjectNode pod, JsonNode container) throws VolumeFailure, InterruptedException {
    var devices = new ArrayList<BlockDevice>();
    for (var use : container.path("volumeDevices")) {
      attempt(use, () -> {
        var volume = volume(pod, use.path("name").asText())
            .orElseThrow(() -> new ConfigFailure("the pod has no volume with this name"));
        devices.add(new BlockDevice(use.path("devicePath").asText(),
            kinds.of(volume).place(directory(pod), volume).toString(), kinds.of(volume).isReadOnly(volume)));
      });
    }
    return devices;
  }

  /** Reads the files that {@code fileKeyRef}s name, from the pod's {@code emptyDir} volumes. */
  public EnvFile.Reader envFiles(ObjectNode pod) {
    return new EnvFiles(linux, directory(pod));
  }

  /** The pod has changed, or was found: its files are kept up to date from now on. */
  public void refresh(ObjectNode pod) {
    updates.changed(Metadata.uid(pod), pod);
  }

  /**
   * Gives all pods that need them new service account tokens, after the key that signs them was rotated.
   *
   * @throws IOException if a pod keeps an old one; the others have new ones
   */
  public void renewTokens() throws IOException, InterruptedException {
    tokens.forgetAll();
    var failures = new ArrayList<String>();
    for (var pod : updates.pods()) {
      busy.lock(Metadata.uid(pod));
      try {
        if (!removal.isPending(Metadata.uid(pod))) {
          refresh.tokens(directory(pod), pod);
        }
      } catch (ConfigFailure | IOException | RuntimeException failed) {
        failures.add("pod " + Metadata.name(pod) + " keeps its token: " + failed.getMessage());
      } finally {
        busy.unlock(Metadata.uid(pod));
      }
    }
    if (!failures.isEmpty()) {
      throw new IOException(failures.getFirst());
    }
  }

  private void update(ObjectNode pod) {
    if (nfs.isMounting(directory(pod))) {
      return; // all other pods would wait for its server; the periodic round makes up for it
    }
    try {
      busy.lock(Metadata.uid(pod));
      updateAndUnlock(pod);
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void updateAndUnlock(ObjectNode pod) {
    try {
      if (Files.isDirectory(directory(pod).directory()) && !removal.isPending(Metadata.uid(pod))) {
        refresh.all(directory(pod), pod);
      } else { // it has gone meanwhile, or is not there yet
        updates.forget(Metadata.uid(pod));
      }
    } finally {
      busy.unlock(Metadata.uid(pod));
    }
  }

  /** Has the drivers unpublish the volumes of a pod that has ended, and waits for that. Retried in the background. */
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
      busy.lock(podUid);
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt(); // the next agent removes it
      return;
    }
    try {
      updates.forget(podUid);
      tokens.forget(podUid);
      removal.delete(podUid);
    } finally {
      busy.unlock(podUid);
    }
  }

  /**
   * What a pod's directory takes of the node's disk: volumes, {@code /etc/hosts} and termination messages. Volumes in
   * memory and the data of claims are not in it. Nothing for a pod that is not here.
   */
  public Footprint footprint(String podUid) throws IOException {
    return FileTree.footprint(pods.resolve(podUid));
  }

  /** Why a pod has to be evicted, when one of its {@code emptyDir}s has outgrown its limit. */
  public Optional<String> excess(ObjectNode pod) throws IOException {
    return Usage.excess(directory(pod), pod);
  }

  /**
   * Removes the volumes of pods that were deleted while no agent was running.
   *
   * @param uids of all pods that still exist
   */
  public void removeOthers(Collection<String> uids) {
    found.stream().filter(uid -> !uids.contains(uid)).forEach(this::remove);
    csi.allPodsKnown();
  }

  private static Optional<JsonNode> volume(ObjectNode pod, String name) {
    for (var volume : pod.path("spec").path("volumes")) {
      if (volume.path("name").asText().equals(name)) {
        return Optional.of(volume);
      }
    }
    return Optional.empty();
  }

  private PodDirectory directory(ObjectNode pod) {
    return new PodDirectory(pods.resolve(Metadata.uid(pod)));
  }

  @Override
  public void close() {
    updates.close();
    csi.close();
  }
}

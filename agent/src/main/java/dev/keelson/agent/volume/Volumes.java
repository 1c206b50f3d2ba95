package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.Space;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.EnvFile;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The volumes of a node's pods. Any thread; operations for the same pod run one after another. */
public final class Volumes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Volumes.class);

  private final Path pods;
  private final Tokens tokens;
  private final Map<String, VolumeKind> kinds;
  private final KeyedLocks<String> busy = new KeyedLocks<>();
  private final Updates updates = new Updates(this::update, this::updateAll);
  private final Reporting reporting = new Reporting();
  private final StorageOperations operations = new StorageOperations();
  private final InstantSource clock;
  private final Linux linux;
  private final Mounting mounting;
  private final SubPaths parts;

  /** Uids of pods whose directories could not be removed yet. */
  private final Set<String> leftBehind = ConcurrentHashMap.newKeySet();

  /** Uids of pods that had something here when the agent started. */
  private final List<String> found;

  Volumes(Path pods, ApiClient client, String nodeName, long memoryBytes, InstantSource clock, Linux linux)
      throws IOException {
    this.pods = pods;
    try (var directories = Files.list(pods)) {
      this.found = directories.map(directory -> directory.getFileName().toString()).toList();
    }
    this.clock = clock;
    this.linux = linux;
    this.mounting = new Mounting(linux);
    this.parts = new SubPaths(linux);
    this.tokens = new Tokens(client, clock);
    this.kinds = kinds(new ReferencedObjects(client), nodeName, memoryBytes, clock);
  }

  private Map<String, VolumeKind> kinds(
      ReferencedObjects objects, String nodeName, long memoryBytes, InstantSource clock) {
    var projection = new Projection(objects, tokens, new NodeResources(objects, nodeName));
    var kinds = new LinkedHashMap<String, VolumeKind>();
    kinds.put("emptyDir", new EmptyDir(mounting, memoryBytes));
    kinds.put("hostPath", new HostPath());
    kinds.put("configMap", new WrittenFiles("configmap", projection, mounting, clock));
    kinds.put("secret", new WrittenFiles("secret", projection, mounting, clock));
    kinds.put("downwardAPI", new WrittenFiles("downward-api", projection, mounting, clock));
    kinds.put("projected", new WrittenFiles("projected", projection, mounting, clock));
    kinds.put("image", new ImageVolume());
    var claim = new Claim(objects, nodeName, new ClaimGroups(pods, reporting));
    kinds.put("persistentVolumeClaim", claim);
    kinds.put("ephemeral", claim);
    return kinds;
  }

  /** Sets who is notified of problems with running pods, and of those that affect all pods. */
  public void reportTo(EventRecorder events, PartHealth health) {
    reporting.to(events, health);
  }

  /** The periodic round. It passes over a pod that is busy, which may last long if the pod has many files. */
  void updateAll() {
    checkNode();
    for (var pod : updates.pods()) {
      if (busy.tryLock(Metadata.uid(pod))) {
        updateAndUnlock(pod);
      }
    }
    for (var uid : leftBehind) {
      if (busy.tryLock(uid)) {
        try {
          if (leftBehind.contains(uid)) {
            delete(uid);
          }
        } finally {
          busy.unlock(uid);
        }
      }
    }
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
      InstantSource clock) throws IOException {
    // The kernel names mounts by their real paths.
    var pods = Files.createDirectories(podsDirectory).toRealPath();
    Permissions.set(pods, Permissions.PRIVATE_DIRECTORY); // secrets are there, which every container may read
    var volumes = new Volumes(pods, client, nodeName, memoryBytes, clock, new NativeLinux());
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
      leftBehind.remove(Metadata.uid(pod)); // a static pod returns with the same uid
      updates.making(Metadata.uid(pod), pod);
      for (var volume : UsedVolumes.atStart(pod)) {
        prepare(pod, volume);
      }
    } finally {
      busy.unlock(Metadata.uid(pod));
    }
  }

  private void prepare(ObjectNode pod, JsonNode volume) throws VolumeFailure, InterruptedException {
    var began = clock.instant();
    boolean succeeded = false;
    try {
      attempt(volume, () -> kind(volume).prepare(directory(pod), pod, volume));
      succeeded = true;
    } finally {
      operations.mounted(volume, succeeded, Duration.between(began, clock.instant()));
    }
  }

  /** Where a volume is; empty unless it is set up. Does not wait for a pod that is busy. */
  Optional<Path> prepared(ObjectNode pod, JsonNode volume) {
    try {
      return Optional.of(kind(volume).place(directory(pod), volume))
          .filter(place -> Files.isDirectory(directory(pod).directory()) && Files.exists(place));
    } catch (ConfigFailure | IOException | RuntimeException absent) {
      return Optional.empty();
    }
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
      for (var volume : UsedVolumes.addedBy(pod, container)) {
        prepare(pod, volume);
      }
      var mounts = new ContainerMounts(directory(pod), parts, container.path("name").asText(), environment);
      var wanted = container.path("volumeMounts");
      for (var mount : wanted) {
        attempt(mount, () -> {
          var volume = volume(pod, mount.path("name").asText())
              .orElseThrow(() -> new ConfigFailure("the pod has no volume with this name"));
          mounts.add(mount, volume, kind(volume));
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
        renewTokens(pod);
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

  private void renewTokens(ObjectNode pod) throws ConfigFailure, IOException, InterruptedException {
    if (leftBehind.contains(Metadata.uid(pod))
        || List.of("Succeeded", "Failed").contains(pod.at("/status/phase").asText())) {
      return;
    }
    try {
      for (var volume : UsedVolumes.all(pod)) {
        if (volume.findValue("serviceAccountToken") != null
            && Files.isDirectory(kind(volume).place(directory(pod), volume))) {
          kind(volume).refresh(directory(pod), pod, volume);
        }
      }
    } catch (Refusal refused) {
      // The token of a deleted account or pod is invalid with any key.
      if (refused.reason() != Reason.NOT_FOUND) {
        throw refused;
      }
    }
  }

  private void update(ObjectNode pod) {
    try {
      busy.lock(Metadata.uid(pod));
      updateAndUnlock(pod);
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void updateAndUnlock(ObjectNode pod) {
    try {
      if (Files.isDirectory(directory(pod).directory()) && !leftBehind.contains(Metadata.uid(pod))) {
        UsedVolumes.all(pod).forEach(volume -> update(pod, volume));
      } else { // it has gone meanwhile, or is not there yet
        updates.forget(Metadata.uid(pod));
      }
    } finally {
      busy.unlock(Metadata.uid(pod));
    }
  }

  /** What cannot be read now stays as it is, whatever the reason: all other pods' files wait behind it. */
  private void update(ObjectNode pod, JsonNode volume) {
    try {
      kind(volume).refresh(directory(pod), pod, volume);
    } catch (Unreachable away) {
      LOG.atDebug().addKeyValue("pod", Metadata.uid(pod)).log("A volume was not updated: {}", away.getMessage());
    } catch (ConfigFailure | IOException | RuntimeException failed) {
      var failure = VolumeFailure.of(volume.path("name").asText(), failed);
      reporting.record(pod, EventType.WARNING, failure.reason(), failure.text());
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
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
      delete(podUid);
    } finally {
      busy.unlock(podUid);
    }
  }

  private void delete(String podUid) {
    try {
      parts.remove(new PodDirectory(pods.resolve(podUid)));
      mounting.delete(pods.resolve(podUid));
      leftBehind.remove(podUid);
    } catch (IOException | RuntimeException failed) {
      if (leftBehind.add(podUid)) {
        LOG.atWarn().addKeyValue("pod", podUid).log("Failed to remove the pod's volumes; will retry: {}",
            failed.toString());
      }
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
  }

  private VolumeKind kind(JsonNode volume) throws ConfigFailure {
    for (var field : volume.properties()) {
      var kind = kinds.get(field.getKey());
      if (kind != null) {
        return kind;
      }
    }
    throw Unsupported.kind(volume);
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
  }
}

package dev.keelson.agent.volume;

import dev.keelson.agent.csi.mount.PodVolume;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.agent.volume.replica.ReplicaHome;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.NodeSelector;
import dev.keelson.orchestrator.types.core.v1.HostPathType;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeSpec;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.volume.CsiVolume;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Sets up PersistentVolumeClaims and ephemeral volumes, whose claim is named after the pod. The pod's directory
 * contains a link to the data; deleting the directory never follows links. The volumes of CSI drivers go to
 * {@link DriverVolume}, and NFS exports to {@link Nfs}.
 */
final class ClaimVolume implements VolumeKind {
  /** The plugin's name in directory names. */
  static final String KIND = "local-volume";

  private final ReferencedObjects objects;
  private final String node;
  private final ClaimGroups groups;
  private final DriverVolume drivers;
  private final Nfs nfs;
  private final VolumeHomes homes;

  /** Locked by data path, so that a pod stays the first user of a volume until it has created its link. */
  private final KeyedLocks<Path> dataLocks = new KeyedLocks<>();

  ClaimVolume(ReferencedObjects objects, String node, ClaimGroups groups, DriverVolume drivers, Nfs nfs,
      VolumeHomes homes) {
    this.objects = objects;
    this.node = node;
    this.groups = groups;
    this.drivers = drivers;
    this.nfs = nfs;
    this.homes = homes;
  }

  @Override
  public void prepare(PodDirectory directory, Pod pod, Volume volume)
      throws ConfigFailure, IOException, InterruptedException {
    var link = link(directory, volume);
    if (Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
      reopen(Files.readSymbolicLink(link));
      return;
    }
    if (drivers.isReady(pod, volume) || nfs.isMounted(directory, volume)) {
      return;
    }
    var claim = claim(pod, volume);
    var bound = persistentVolume(claim);
    if (Transfer.blocksPods(bound)) {
      throw new ConfigFailure("persistentvolume \"" + bound.name() + "\" is being moved or restored");
    }
    checkNode(bound);
    boolean block = checkMode(pod, volume, bound);
    var csiVolume = csiVolumeFor(pod, volume, claim, bound);
    if (csiVolume.isPresent()) {
      drivers.request(directory, csiVolume.get(), true);
      return;
    }
    if (!block && bound.spec().hasNfs()) {
      nfs.prepareClaim(directory, pod, volume, bound);
      return;
    }
    try (var _ = ReplicatedStorage.isReplicated(bound) ? homes.gate().blockServed(bound.name())
        : homes.gate().block(bound.name())) {
      if (LocalStorage.isSized(bound)) {
        homes.openForPod(homes.home(bound.name()), true);
      }
      createLink(directory, pod, volume, bound, block);
    }
  }

  /** Mounts the data again after a reboot, or the runtime would replace it with an empty directory. */
  private void reopen(Path data) throws IOException, InterruptedException {
    int depth = homes.directory().getNameCount();
    if (data.startsWith(homes.directory()) && data.getNameCount() > depth) {
      var home = homes.directory().resolve(data.getName(depth));
      boolean sized = data.equals(VolumeHomes.data(home, true));
      if (sized && ReplicaHome.isCopy(home)) {
        homes.gate().blockServed(String.valueOf(home.getFileName())).close();
      }
      homes.open(home, sized);
    }
  }

  private void createLink(PodDirectory directory, Pod pod, Volume volume, PersistentVolume bound, boolean block)
      throws ConfigFailure, IOException, InterruptedException {
    var link = link(directory, volume);
    // The nodes of a replicated volume may have different data directories.
    var data = ReplicatedStorage.isReplicated(bound) ? VolumeHomes.data(homes.home(bound.name()), true)
        : block ? device(bound.spec()) : data(bound.spec());
    dataLocks.lock(data);
    try {
      if (!block && !bound.spec().hasHostPath()) { // as in kubelet, fsGroup does not apply to hostPath volumes
        groups.apply(directory, pod, bound.name(), data, isReadOnly(volume));
      }
      Files.createDirectories(link.getParent());
      Files.createSymbolicLink(link, data);
    } finally {
      dataLocks.unlock(data);
    }
  }

  /** Requests a CSI volume again, because it may have been expanded or may need to be republished. */
  @Override
  public void refresh(PodDirectory directory, Pod pod, Volume volume)
      throws ConfigFailure, IOException, InterruptedException {
    if (drivers.isRequested(directory, volume)) {
      var claim = claim(pod, volume);
      var csiVolume = csiVolumeFor(pod, volume, claim, persistentVolume(claim));
      if (csiVolume.isPresent()) {
        drivers.request(directory, csiVolume.get(), false);
      }
    }
  }

  /** A claim that the pod lists several times is published once, and writable if any of them is. */
  private Optional<PodVolume> csiVolumeFor(Pod pod, Volume volume, PersistentVolumeClaim claim,
      PersistentVolume bound) {
    return CsiVolume.of(bound).map(csi -> PodVolume.claimed(pod, volume.name(), csi, claim,
        pod.spec().volumes().stream().filter(other -> name(pod, other).equals(claim.name()))
            .allMatch(this::isReadOnly)));
  }

  /** Returns whether it is a raw block volume. */
  private static boolean checkMode(Pod pod, Volume volume, PersistentVolume bound) throws ConfigFailure {
    boolean block = bound.spec().volumeMode() == PersistentVolumeMode.BLOCK;
    if (block ? UsedVolumes.isMounted(pod, volume) : UsedVolumes.isDevice(pod, volume)) {
      var mode = bound.spec().hasVolumeMode() ? bound.spec().volumeModeText() : "Filesystem";
      throw new ConfigFailure("volume " + volume.name() + " has volumeMode " + mode + ", but is specified in "
          + (block ? "volumeMounts" : "volumeDevices"));
    }
    return block;
  }

  /** Checks the node affinity, because a pod can bypass the scheduler, and the path has other data on other nodes. */
  private void checkNode(PersistentVolume volume) throws ConfigFailure, InterruptedException {
    var required = volume.spec().nodeAffinity().required();
    if (required.isPresent() && objects.object(Node.TYPE, ObjectKey.of(node))
        .filter(found -> NodeSelector.matches(required, found)).isEmpty()) {
      throw new ConfigFailure("the node affinity of persistentvolume \"" + volume.name()
          + "\" does not match node \"" + node + "\"");
    }
  }

  static boolean isClaim(Volume volume) {
    return volume.hasPersistentVolumeClaim() || volume.hasEphemeral();
  }

  static String name(Pod pod, Volume volume) {
    var source = volume.persistentVolumeClaim();
    return source.hasClaimName() ? source.claimName() : pod.name() + "-" + volume.name();
  }

  private PersistentVolumeClaim claim(Pod pod, Volume volume) throws ConfigFailure, InterruptedException {
    var name = name(pod, volume);
    var key = new ObjectKey(pod.namespace(), name);
    var claim = objects.object(PersistentVolumeClaim.TYPE, key)
        .orElseThrow(() -> new ConfigFailure("persistentvolumeclaim \"" + name + "\" not found"));
    var uid = pod.uid();
    if (volume.hasEphemeral() && claim.metadata().ownerReferences().stream()
        .noneMatch(owner -> owner.controller().orElse(false) && owner.uid().equals(uid))) {
      throw new ConfigFailure("PVC " + key.namespace() + "/" + name + " was not created for pod " + key.namespace()
          + "/" + pod.name() + " (pod is not owner)");
    }
    return claim;
  }

  private PersistentVolume persistentVolume(PersistentVolumeClaim claim) throws ConfigFailure, InterruptedException {
    var name = claim.name();
    var bound = claim.spec().volumeName();
    if (bound.isEmpty() || claim.status().phase() != PersistentVolumeClaimPhase.BOUND) {
      throw new ConfigFailure("persistentvolumeclaim \"" + name + "\" is not bound yet");
    }
    var found = objects.object(PersistentVolume.TYPE, ObjectKey.of(bound))
        .orElseThrow(() -> new ConfigFailure("persistentvolume \"" + bound + "\" not found"));
    if (!found.spec().claimRef().uid().equals(claim.uid())) {
      throw new ConfigFailure("persistentvolume \"" + bound + "\" is bound to a claim other than \"" + name + "\"");
    }
    return found;
  }

  private static Path device(PersistentVolumeSpec spec) throws ConfigFailure, IOException {
    if (!spec.hasLocal()) {
      throw new ConfigFailure("volumeMode Block requires a PersistentVolume of type csi or local");
    }
    var path = Path.of(spec.local().path());
    HostPath.check(path, HostPathType.BLOCK_DEVICE);
    return path;
  }

  private static Path data(PersistentVolumeSpec spec) throws ConfigFailure, IOException {
    if (spec.hasHostPath()) {
      return HostPath.check(spec.hostPath(), HostPathType.DIRECTORY_OR_CREATE);
    }
    if (spec.hasLocal()) {
      var path = Path.of(spec.local().path());
      HostPath.check(path, HostPathType.DIRECTORY);
      return path;
    }
    throw Unsupported.failure(spec);
  }

  @Override
  public Path volumePath(PodDirectory directory, Volume volume) throws IOException {
    if (nfs.isNfs(directory, volume)) {
      return nfs.volumePath(directory, volume);
    }
    return drivers.isRequested(directory, volume) ? drivers.volumePath(directory, volume)
        : Files.readSymbolicLink(link(directory, volume));
  }

  private static Path link(PodDirectory directory, Volume volume) {
    return directory.volume(KIND, volume.name());
  }

  @Override
  public boolean isReadOnly(Volume volume) {
    return volume.persistentVolumeClaim().readOnly();
  }
}

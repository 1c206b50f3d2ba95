package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.Expansion;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.agent.volume.files.VersionedFiles;
import dev.keelson.orchestrator.types.core.v1.MountPropagationMode;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.core.v1.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the mounts of one container from prepared volumes. One thread uses an instance, under the pod's lock. */
final class ContainerMounts {
  private static final Path ROOT = Path.of("/");

  private final PodDirectory directory;
  private final SubPaths subPaths;
  private final String container;
  private final Map<String, String> variables;
  private final List<Entry> entries = new ArrayList<>();

  /** A mount; {@code whole} is true if it has no subPath. */
  private record Entry(MountPoint point, boolean versioned, boolean whole) {
    Path target() {
      return ROOT.resolve(point.containerPath()).normalize();
    }
  }

  ContainerMounts(PodDirectory directory, SubPaths subPaths, String container, Map<String, String> environment) {
    this.directory = directory;
    this.subPaths = subPaths;
    this.container = container;
    // As in kubelet, an empty variable counts as missing: it would expose more of the volume than was meant.
    this.variables = new HashMap<>(environment);
    variables.values().removeIf(String::isEmpty);
  }

  void add(VolumeMount mount, Volume volume, VolumeKind kind) throws ConfigFailure, IOException {
    var relativePath = mount.subPath();
    if (relativePath.isEmpty()) {
      relativePath = Expansion.expandStrict(mount.subPathExpr(), variables);
    }
    SubPaths.check(Path.of(relativePath));
    boolean whole = isRoot(Path.of(relativePath));
    if (kind instanceof ImageVolume) {
      var image = new MountPoint.ImageSource(volume.image().reference(), whole ? "" : relativePath);
      entries.add(new Entry(point(mount, "", true).withImage(image), false, whole));
      return;
    }
    var source = kind.volumePath(directory, volume);
    if (!relativePath.isEmpty()) {
      source = mountSubPath(source, Path.of(relativePath), volume, kind);
    }
    boolean readOnly = kind.isReadOnly(volume) || mount.readOnly();
    entries.add(new Entry(point(mount, source.toString(), readOnly), kind.isVersioned(), whole));
  }

  private static MountPoint point(VolumeMount mount, String hostPath, boolean readOnly) {
    boolean recursive = readOnly && mount.recursiveReadOnly().orElse("").matches("Enabled|IfPossible");
    var path = mount.mountPath();
    return new MountPoint(path.startsWith("/") ? path : "/" + path, hostPath, readOnly, recursive,
        mount.mountPropagation().orElse(MountPropagationMode.NONE));
  }

  private static boolean isRoot(Path relativePath) {
    return relativePath.normalize().toString().isEmpty();
  }

  private Path mountSubPath(Path volumeRoot, Path relativePath, Volume volume, VolumeKind kind) throws ConfigFailure,
      IOException {
    var name = volume.name();
    var found = kind.isVersioned() && !isRoot(relativePath) ? VersionedFiles.locate(volumeRoot, relativePath)
        : Optional.of(relativePath);
    if (found.isEmpty()) {
      // Kubelet creates this directory in the volume, where it would hide the key if that is added later.
      var empty = directory.absentSubPath(name, container, entries.size());
      return Files.isDirectory(empty) ? empty : Permissions.makeDirectory(empty, Permissions.PUBLIC_DIRECTORY);
    }
    var target = directory.subPathMount(name, container, entries.size());
    subPaths.bindMount(volumeRoot, found.get(), !kind.isReadOnly(volume), target);
    return target;
  }

  /**
   * Creates the mount point for a mount that lies in a volume of ConfigMaps, Secrets and the like. These are mounted
   * read-only, so runc cannot create it.
   */
  void makeMountPoint(int index) throws IOException {
    var inner = entries.get(index);
    var outer = entries.stream()
        .filter(each -> inner.target().startsWith(each.target()) && !inner.target().equals(each.target()))
        .max(Comparator.comparingInt(each -> each.target().getNameCount())).filter(Entry::versioned);
    if (outer.isEmpty()) {
      return;
    }
    var volumeRoot = Path.of(outer.get().point().hostPath());
    var path = outer.get().target().relativize(inner.target());
    var source = Path.of(inner.point().hostPath());
    boolean isDirectory = inner.point().image().isPresent() || subPaths.isMountedAsDirectory(source);
    if (outer.get().whole()) {
      VersionedFiles.makeMountPoint(volumeRoot, path, isDirectory);
    } else if (Files.isDirectory(volumeRoot) && !Files.exists(volumeRoot.resolve(path))) {
      if (isDirectory) {
        Permissions.makeDirectory(volumeRoot.resolve(path), Permissions.PUBLIC_DIRECTORY);
      } else {
        Files.createFile(Permissions.makeParents(volumeRoot.resolve(path)));
      }
    }
  }

  List<MountPoint> points() {
    return entries.stream().map(Entry::point).toList();
  }
}

package dev.keelson.agent.volume;

import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.LinuxFailure;
import dev.keelson.agent.linux.OpenDirectory;
import dev.keelson.agent.linux.OpenHandle;
import dev.keelson.agent.linux.RawPath;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.agent.volume.files.RemoteCalls;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code subPath}: mounts a part of a volume. Containers can write to volumes, so a link in it may lead anywhere, and
 * may change between a check and the mount. Therefore the kernel opens the path without leaving the volume, and the
 * opened file is mounted instead of a name. Thread-safe.
 */
final class SubPaths {
  private static final Logger LOG = LoggerFactory.getLogger(SubPaths.class);

  /** The depth of a mount point: volume, container, index. */
  private static final int MOUNT_POINT_DEPTH = 3;

  /** Twice PATH_MAX. With escapes it stays well below the 64 KiB that runc accepts for a line of the mount table. */
  private static final int ROOT_CHARS_MAX = 8_192;

  private final Linux linux;
  private final Mounting mounting;
  private final RemoteCalls remote = new RemoteCalls(Duration.ofSeconds(30));
  /** How many subPaths this agent has mounted. */
  private final AtomicLong binds = new AtomicLong();
  /** The value of {@link #binds} before the mount table last showed no subPath. */
  private volatile long bindsWhenEmpty = -1;

  SubPaths(Linux linux) {
    this.linux = linux;
    this.mounting = new Mounting(linux);
  }

  /** Rejects a path that leaves the volume. The API cannot check the values of variables in {@code subPathExpr}. */
  static void check(Path subPath) throws ConfigFailure {
    if (subPath.isAbsolute() || List.of(subPath.toString().split("/")).contains("..")) {
      throw new ConfigFailure("subPath " + subPath + " leads out of the volume: it must be relative and have no '..'");
    }
  }

  /**
   * Bind-mounts a subPath of a volume at a target in the agent's directory, replacing what is there.
   *
   * @param create whether to create a directory if the subPath does not exist
   */
  void bindMount(Path volume, Path subPath, boolean create, Path target) throws ConfigFailure, IOException {
    mounting.unmountAll(target);
    Files.deleteIfExists(target);
    try (var source = access(volume, () -> open(volume, subPath, create))) {
      if (source.isDirectory()) {
        Permissions.makeDirectory(target, Permissions.PUBLIC_DIRECTORY);
      } else {
        Files.createDirectories(target.getParent());
        Files.createFile(target);
      }
      linux.bind(source.file().path(), target);
      binds.incrementAndGet();
    } catch (NoSuchFileException missing) {
      throw new ConfigFailure("subPath " + subPath + " does not exist in the volume");
    } catch (LinuxFailure failure) {
      if (failure.errno() == LinuxFailure.EXDEV) {
        throw new ConfigFailure("subPath " + subPath + " leads out of the volume");
      }
      throw failure;
    }
  }

  private record Source(OpenHandle file, boolean isDirectory) implements Closeable {
    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  private Source open(Path volume, Path subPath, boolean create) throws IOException {
    var opened = create ? openOrCreate(volume, subPath) : linux.openBelow(volume, subPath);
    try {
      var _ = opened.path().toRealPath(); // fails if links lead deeper than PATH_MAX; see detachOverlong
      return new Source(opened, Files.isDirectory(opened.path()));
    } catch (IOException | RuntimeException failed) {
      opened.close();
      throw failed;
    }
  }

  /** Whether the container runtime mounts a directory for this path. It creates one that does not exist. */
  boolean isMountedAsDirectory(Path source) throws IOException {
    return access(source, () -> Files.isDirectory(source) || !Files.exists(source));
  }

  private <T> T access(Path volume, RemoteCalls.Call<T> call) throws IOException {
    return mounting.isRemote(volume) ? remote.call(volume, call) : call.run();
  }

  /** False if no pod has a subPath, so that the mount table, which grows with the pods, need not be read. */
  boolean mayExist() {
    return bindsWhenEmpty != binds.get();
  }

  /**
   * Unmounts subPaths that their pods have moved to a very long path. The mount table has the whole path, and with such
   * a line in it runc starts no container on the node. A running container is not affected, because it has its own
   * mount.
   */
  void detachOverlong(Path pods) throws IOException {
    long before = binds.get();
    var mounts = linux.mounts().stream().filter(mount -> mount.target().startsWith(pods)).toList();
    if (mounts.stream().noneMatch(mount -> PodDirectory.isSubPathMount(pods, mount.target()))) {
      bindsWhenEmpty = before;
    }
    for (var mount : mounts) {
      if (mount.root().toString().length() > ROOT_CHARS_MAX) {
        try {
          linux.unmount(mount.target());
          LOG.warn("Unmounted subPath {}: the pod moved the directory to a path that is too long", mount.target());
        } catch (IOException failed) {
          LOG.warn("Failed to unmount a subPath whose path is too long: {}", failed.getMessage());
        }
      }
    }
  }

  /**
   * Deletes the mount points of subPaths, and never their content: they are empty, or something is still mounted there,
   * which may be valuable data.
   */
  void remove(PodDirectory directory) throws IOException {
    if (Files.isDirectory(directory.subPathsDirectory())) {
      mounting.unmountAll(directory.subPathsDirectory());
      try (var mountPoints = Files.walk(directory.subPathsDirectory(), MOUNT_POINT_DEPTH)) {
        for (var mountPoint : mountPoints.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(mountPoint);
        }
      }
    }
  }

  private OpenHandle openOrCreate(Path volume, Path subPath) throws IOException {
    try {
      return linux.openBelow(volume, subPath);
    } catch (NoSuchFileException missing) {
      createDirectory(volume, subPath);
      return linux.openBelow(volume, subPath);
    }
  }

  private void createDirectory(Path volume, Path subPath) throws IOException {
    var parent = subPath.getParent();
    try (var opened = parent == null ? linux.openBelow(volume, Path.of(".")) : openOrCreate(volume, parent);
        var above = OpenDirectory.open(opened.path())) {
      // If the name is taken by a link that leads nowhere, opening it fails afterwards.
      above.makeDirectory(RawPath.of(subPath.getFileName()), Permissions.of(volume.toRealPath()));
    }
  }
}

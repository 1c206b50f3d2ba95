package dev.keelson.agent.volume.home;

import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.FileSync;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, mounts, expands and deletes the directories ("homes") of local volumes. A plain home is the volume's data,
 * so nothing in it is trusted. A sized home has the data in {@code mnt/data}, limited by a project quota or by a disk
 * image, and its size in a file that is written last. A home can be renamed while it is mounted. Thread-safe.
 */
public final class VolumeHomes {
  public static final String MOUNT = "mnt";
  /** The directory of the copies that were set aside. */
  public static final String SET_ASIDE = ".replaced";

  private static final Logger LOG = LoggerFactory.getLogger(VolumeHomes.class);
  private static final String SIZE = "size";
  /** Containers of any user write there, as in an {@code emptyDir}. */
  private static final int WORLD_WRITABLE = 0777;

  private final Path directory;
  private final Mounting mounting;
  private final VolumeGate gate;
  private final ProjectQuotas quotas;
  /** Keeps two volumes from getting the same free space, and an image from being mounted while it is resized. */
  private final ReentrantLock allocationLock = new ReentrantLock();
  private volatile LongUnaryOperator reserve = _ -> 0;
  private volatile Optional<Supplier<List<Pod>>> activePods = Optional.empty();

  /** Expects the pods' directory beside {@code volumes}. */
  public VolumeHomes(Path volumes) {
    this(volumes, volumes.resolveSibling("pods"), new NativeLinux());
  }

  /** Creates the directory of the volumes unless it exists. */
  public VolumeHomes(Path volumes, Path pods, Linux linux) {
    try {
      directory = (Files.isDirectory(volumes) ? volumes : Files.createDirectories(volumes)).toRealPath();
      Permissions.set(directory, Permissions.PRIVATE_DIRECTORY);
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot create the directory " + volumes + ": " + failed, failed);
    }
    mounting = new Mounting(linux);
    gate = new VolumeGate(pods, directory);
    quotas = new ProjectQuotas(directory, linux, Tools.HOST::run);
  }

  /** Returns the real path of the directory that contains all homes. */
  public Path directory() {
    return directory;
  }

  public VolumeGate gate() {
    return gate;
  }

  public Path home(String volume) {
    if (volume.isEmpty() || volume.startsWith(".") || volume.contains("/")) {
      throw new IllegalArgumentException("\"" + volume + "\" is not the name of a volume");
    }
    return directory.resolve(volume);
  }

  public static Path data(Path home, boolean sized) {
    return sized ? home.resolve(MOUNT).resolve("data") : home;
  }

  /** Sets how many bytes volumes must leave free, given the size of the disk. */
  public void setReserve(LongUnaryOperator bytes) {
    reserve = bytes;
  }

  /** Sets the source of the node's pods that have not terminated, once they are known. */
  public void setActivePods(Supplier<List<Pod>> active) {
    activePods = Optional.of(active);
  }

  /** Returns the bytes that are free, and neither reserved nor part of a quota. */
  public long availableBytes() throws IOException {
    var space = mounting.linux().space(directory);
    return Math.max(0, space.bytesFree() - quotas.unused() - reserve.applyAsLong(space.bytes()));
  }

  /** Keeps an existing home, and completes one whose creation was interrupted. */
  public void create(Path home, long bytes, boolean sized) throws IOException, InterruptedException {
    if (!sized) {
      if (!Files.isDirectory(home)) {
        Permissions.makeDirectory(home, WORLD_WRITABLE);
      }
      return;
    }
    createSizedIfAbsent(home, bytes, quotas.areAvailable());
  }

  /** Like {@link #create} for a sized home, but uses a disk image even where there are quotas. */
  public void createWithImage(Path home, long bytes) throws IOException, InterruptedException {
    createSizedIfAbsent(home, bytes, false);
  }

  private void createSizedIfAbsent(Path home, long bytes, boolean withQuota) throws IOException, InterruptedException {
    allocationLock.lockInterruptibly();
    try {
      if (!Files.exists(home.resolve(SIZE))) {
        createSized(home, LocalStorage.allocation(bytes), withQuota);
      }
    } finally {
      allocationLock.unlock();
    }
  }

  /** Creates or grows a disk image, unless the disk lacks the room. */
  public void allocateImage(Path file, long bytes) throws IOException, InterruptedException {
    allocationLock.lockInterruptibly();
    try {
      boolean exists = Files.exists(file);
      requireSpace(bytes - (exists ? Files.size(file) : 0));
      if (exists) {
        ImageFiles.allocate(file, bytes);
      } else {
        ImageFiles.create(file, bytes);
      }
    } finally {
      allocationLock.unlock();
    }
  }

  private void createSized(Path home, long bytes, boolean withQuota) throws IOException, InterruptedException {
    if (hasOtherFiles(home)) {
      throw new IOException(home + " already contains other data; move it away");
    }
    delete(home);
    requireSpace(bytes);
    try {
      Permissions.makeDirectory(home.resolve(MOUNT), Permissions.PUBLIC_DIRECTORY);
      if (withQuota) {
        quotas.create(home, bytes);
      } else {
        image(home).create(bytes);
      }
      createData(home);
      recordSize(home, bytes);
      FileSync.sync(home.resolveSibling(""));
    } catch (IOException failed) {
      delete(home);
      throw failed;
    }
  }

  /** Creates the directory for the data in a sized home's new file system. */
  public static void createData(Path home) throws IOException {
    FileSync.sync(Permissions.makeDirectory(data(home, true), WORLD_WRITABLE));
    FileSync.sync(home.resolve(MOUNT));
  }

  private static boolean hasOtherFiles(Path home) throws IOException {
    var own = Set.of(MOUNT, ImageFiles.IMAGE, ProjectQuotas.FILE, ProjectQuotas.FILE + ".new", SIZE, SIZE + ".new");
    return OwnedFiles.entries(home).stream().anyMatch(entry -> !own.contains(entry.getFileName().toString()));
  }

  /** Whether a sized home is absent, incomplete or without data. */
  public boolean isEmpty(Path home) throws IOException, InterruptedException {
    return !hasOtherFiles(home)
        && OwnedFiles.entries(Files.exists(home.resolve(SIZE)) ? open(home, true) : data(home, true)).isEmpty();
  }

  private void requireSpace(long bytes) throws IOException {
    long available = availableBytes();
    if (bytes > available) {
      throw new IOException("the volume needs " + (bytes >> 20) + " MiB more, but " + directory + " has room for "
          + (available >> 20) + " MiB; free disk space, or use another node");
    }
  }

  /** Mounts the home if necessary, and returns the directory of its data. Never creates it. */
  public Path open(Path home, boolean sized) throws IOException, InterruptedException {
    if (sized && image(home).exists() && !image(home).isMounted()) {
      allocationLock.lockInterruptibly();
      try {
        image(home).mount();
      } finally {
        allocationLock.unlock();
      }
    }
    var data = data(home, sized);
    if (!Files.isDirectory(data)) {
      throw new IOException("the volume's directory " + data + " does not exist; wait for its move or restore, or run"
          + " \"keelson volumes restore\"");
    }
    return data;
  }

  /**
   * Like {@link #open}, but first finishes an expansion that had to wait for earlier pods. The caller holds the gate.
   *
   * @throws IOException also while those pods are terminating: a Deployment starts their successors at once, so the
   *     volume would never be unused. A pod that keeps running is not awaited, as it may be waiting for this one.
   */
  public Path openForPod(Path home, boolean sized) throws IOException, InterruptedException {
    if (sized && image(home).exists() && image(home).bytes() > size(home)) {
      var active = activePods;
      if (!gate.isUsed(home)) {
        try {
          grow(home, image(home).bytes());
        } catch (IOException failed) {
          LOG.warn("Failed to expand {}; its pod starts with the old size: {}", home, failed.getMessage());
        }
      } else if (active.isPresent() && gate.isBeingReleased(home, active.get().get())) {
        throw new IOException("the volume is expanded as soon as its terminating pods have stopped");
      }
    }
    return open(home, sized);
  }

  /** Expands a sized home, and never shrinks it. Takes the gate. */
  public void expand(Path home, long bytes) throws IOException, InterruptedException {
    try (var _ = gate.block(home.getFileName().toString())) {
      open(home, true);
      grow(home, LocalStorage.allocation(bytes));
    }
  }

  private void grow(Path home, long bytes) throws IOException, InterruptedException {
    allocationLock.lockInterruptibly();
    try {
      if (bytes <= size(home)) {
        return;
      }
      var image = image(home);
      if (image.exists()) {
        requireSpace(bytes - image.bytes());
        image.grow(Math.max(bytes, image.bytes()), gate.isUsed(home));
        recordSize(home, image.bytes());
      } else {
        requireSpace(bytes - size(home));
        quotas.limit(home, bytes);
        recordSize(home, bytes);
      }
    } finally {
      allocationLock.unlock();
    }
  }

  public void unmount(Path home) throws IOException {
    mounting.unmountAll(home);
  }

  /** Keeps a copy for the administrator, under this name or a similar one. */
  public void setAside(Path copy, String name) throws IOException {
    var destination = directory.resolve(SET_ASIDE, name);
    for (int i = 2; Files.exists(destination); i++) {
      destination = destination.resolveSibling(name + "." + i);
    }
    unmount(copy);
    rename(copy, destination);
    LOG.info("Set a copy of a volume aside as {}; delete it when you no longer need it", destination);
  }

  /** Renames a copy durably, within the directory of the volumes. */
  public void rename(Path from, Path to) throws IOException {
    createParent(to);
    AtomicFile.commit(from, to);
    FileSync.sync(from.resolveSibling(""));
  }

  public void createParent(Path copy) throws IOException {
    Files.createDirectories(copy.resolveSibling(""));
    FileSync.sync(directory);
  }

  /** Also releases the loop device or the quota. Does nothing if the home is absent. */
  public void delete(Path home) throws IOException, InterruptedException {
    mounting.delete(home);
    quotas.releaseDeleted();
  }

  /** Unmounts the images below a directory of volumes, and nothing that an administrator has mounted there. */
  public static void unmountImages(Path volumes, Linux linux) throws IOException {
    if (Files.isDirectory(volumes)) {
      var top = volumes.toRealPath();
      for (var mount : linux.mounts()) {
        var target = mount.target();
        if (target.startsWith(top) && target.endsWith(MOUNT)
            && Files.isRegularFile(target.resolveSibling(ImageFiles.IMAGE))) {
          new Mounting(linux).unmountAll(target);
        }
      }
    }
  }

  private DiskImage image(Path home) {
    return new DiskImage(home.resolve(ImageFiles.IMAGE), home.resolve(MOUNT), mounting);
  }

  private static long size(Path home) throws IOException {
    return Long.parseLong(Files.readString(home.resolve(SIZE)).strip());
  }

  private static void recordSize(Path home, long bytes) throws IOException {
    AtomicFile.writePublic(home.resolve(SIZE), bytes + "\n");
  }
}

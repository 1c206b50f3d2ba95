package dev.keelson.agent.linux;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A kernel that only notes what is mounted; what is opened is found by its name. */
public final class FakeLinux implements Linux {
  private static final int NOT_PERMITTED = 1;
  private static final int INVALID = 22;

  /** What was mounted, as {@code type target}, and with a source or options after it. */
  public final List<String> mounted = new ArrayList<>();

  /** How often the mount table was read. */
  public final AtomicInteger tableReads = new AtomicInteger();
  private final List<Mount> mounts = new ArrayList<>();
  private boolean refusing;
  private boolean old;

  /** From now on this is a kernel before 6.4, whose tmpfs has no option noswap. */
  public void forgetNoswap() {
    old = true;
  }

  /** From now on the kernel unmounts nothing. */
  public void refuse() {
    refusing = true;
  }

  /** Ends a {@link #refuse}. */
  public void relent() {
    refusing = false;
  }

  @Override
  public void mountTmpfs(Path directory, String options) throws IOException {
    if (old && options.contains("noswap")) {
      throw new LinuxFailure("cannot mount " + directory + ": Invalid argument", INVALID);
    }
    mount(new Mount(Path.of("/"), directory, "tmpfs", options), options);
  }

  @Override
  public void mountHugePages(Path directory, String options) throws IOException {
    mount(new Mount(Path.of("/"), directory, "hugetlbfs", options), options);
  }

  @Override
  public void bind(Path source, Path target) throws IOException {
    mount(new Mount(source, target, "bind", ""), source.toString());
  }

  @Override
  public void bindTree(Path source, Path target) throws IOException {
    bind(source, target);
  }

  @Override
  public void setShared(Path target, boolean shared) {
    mounts.replaceAll(mount -> mount.target().equals(target)
        ? new Mount(mount.root(), target, mount.type(), mount.options(), shared, mount.device()) : mount);
  }

  private void mount(Mount mount, String how) throws IOException {
    if (!Files.exists(mount.target())) {
      throw new LinuxFailure("cannot mount " + mount.target() + ": No such file or directory", 2);
    }
    mounts.add(mount);
    mounted.add(mount.type() + " " + mount.target() + " " + how);
  }

  @Override
  public void unmount(Path target) throws IOException {
    if (refusing) {
      throw new LinuxFailure("cannot unmount " + target + ": Operation not permitted", NOT_PERMITTED);
    }
    int last = mounts.stream().map(Mount::target).toList().lastIndexOf(target);
    if (last < 0) {
      throw new LinuxFailure("cannot unmount " + target + ": Invalid argument", INVALID);
    }
    mounts.remove(last);
  }

  @Override
  public List<Mount> mounts() {
    tableReads.incrementAndGet();
    return List.copyOf(mounts);
  }

  @Override
  public boolean isMountPoint(Path directory) {
    return mounts.stream().map(Mount::target).anyMatch(directory::equals);
  }

  @Override
  public FileSystemSize space(Path path) throws IOException {
    var store = Files.getFileStore(path);
    return new FileSystemSize(store.getTotalSpace(), store.getUsableSpace(), 0, 0);
  }

  @Override
  public OpenHandle openBelow(Path directory, Path part) throws IOException {
    var top = directory.toRealPath();
    var found = top.resolve(part).toRealPath();
    if (!found.startsWith(top)) {
      throw new LinuxFailure("cannot open " + part + " in " + directory + ": Invalid cross-device link",
          LinuxFailure.EXDEV);
    }
    return new OpenHandle() {
      @Override
      public Path path() {
        return found;
      }

      @Override
      public void close() {}
    };
  }
}

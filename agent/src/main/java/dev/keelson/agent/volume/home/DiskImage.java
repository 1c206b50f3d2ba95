package dev.keelson.agent.volume.home;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.base.file.FileSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An ext4 file system in a file. The file is fully allocated, so that a full disk cannot damage the file system. */
record DiskImage(Path file, Path mountPoint, Mounting mounting) {
  static final String FILE = "image";

  private static final Logger LOG = LoggerFactory.getLogger(DiskImage.class);
  /** Killing a slow resize2fs would do more harm than waiting for it. */
  private static final Tools TOOLS = Tools.HOST.withTimeout(Duration.ofHours(6));

  boolean exists() {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
  }

  long bytes() throws IOException {
    return Files.size(file);
  }

  boolean isMounted() throws IOException {
    return mounting.isMounted(mountPoint);
  }

  /** Creates the image, and leaves it mounted. */
  void create(long bytes) throws IOException, InterruptedException {
    Permissions.set(Files.createFile(file), 0600);
    try {
      TOOLS.run("chattr", "+C", file.toString()); // with copy-on-write, overwriting a block needs new space
    } catch (ToolFailure _) {
      // Only btrfs has this attribute.
    }
    allocate(bytes);
    TOOLS.run("mkfs.ext4", "-q", "-F", "-m0", "-b4096", "-i8192", "-I256",
        "-Enodiscard,lazy_itable_init=1,lazy_journal_init=1", file.toString());
    allocate(bytes); // mkfs zeroes blocks by punching holes
    mount();
  }

  private void allocate(long bytes) throws IOException, InterruptedException {
    TOOLS.run("fallocate", "--length", Long.toString(bytes), file.toString());
    FileSync.sync(file);
  }

  /** Mounts through a loop device, which the last unmount releases. The inode tables are zero already. */
  void mount() throws IOException, InterruptedException {
    if (!isMounted()) {
      try {
        TOOLS.run("mount", "-n", "-t", "ext4", "-o", "loop,noinit_itable", file.toString(), mountPoint.toString());
      } catch (ToolFailure failed) {
        throw new IOException(failed.getMessage() + "; check that the node has loop devices (modprobe loop)", failed);
      }
      refuseDiscards();
    }
  }

  /** Disables discards: the loop device would punch holes, whose space the node would offer to other claims. */
  private void refuseDiscards() throws InterruptedException {
    try {
      var name = device().orElseThrow(() -> new IOException("it has no loop device")).substring("/dev/".length());
      Files.writeString(Path.of("/sys/block", name, "queue/discard_max_bytes"), "0");
    } catch (IOException failed) {
      LOG.warn("Failed to protect {} from trimming; do not run fstrim on {}: {}", file, mountPoint, failed.toString());
    }
  }

  /** Prefers to grow while mounted, which is journaled. That needs CAP_SYS_RESOURCE, which containers may lack. */
  void grow(long bytes, boolean used) throws IOException, InterruptedException {
    mount();
    var device = device().orElseThrow(() -> new IOException(file + " has no loop device; unmount " + mountPoint));
    allocate(bytes);
    TOOLS.run("losetup", "--set-capacity", device);
    try {
      TOOLS.run("resize2fs", device);
    } catch (ToolFailure failed) {
      if (used) {
        throw new IOException("the file system cannot grow while it is in use ("
            + String.valueOf(failed.getMessage()).replace('\n', ' ')
            + "); to finish, delete the claim's pod, or scale to 0 and back if several pods use it", failed);
      }
      growUnmounted();
    }
    allocate(bytes);
  }

  private void growUnmounted() throws IOException, InterruptedException {
    TOOLS.run("umount", "-n", mountPoint.toString());
    try {
      if (device().isPresent()) {
        throw new IOException(file + " is still mounted elsewhere; wait for running backups, or stop what uses it");
      }
      TOOLS.run("sh", "-c", "e2fsck -fp \"$0\" || [ $? = 1 ]", file.toString()); // 1: errors were corrected
      TOOLS.run("resize2fs", file.toString());
    } finally {
      mount();
    }
  }

  private Optional<String> device() throws IOException, InterruptedException {
    return TOOLS.run("losetup", "--noheadings", "--output", "NAME", "--associated", file.toString()).lines()
        .map(String::strip).filter(line -> line.startsWith("/dev/")).findFirst();
  }
}

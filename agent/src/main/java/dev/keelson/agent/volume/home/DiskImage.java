package dev.keelson.agent.volume.home;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.volume.files.Mounting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** An ext4 file system in a file. */
record DiskImage(Path file, Path mountPoint, Mounting mounting) {
  private static final Tools TOOLS = ImageFiles.TOOLS;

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
    ImageFiles.create(file, bytes);
    ImageFiles.format(file);
    ImageFiles.allocate(file, bytes);
    mount();
  }

  /** Mounts through a loop device, which the last unmount releases. The inode tables are zero already. */
  void mount() throws IOException, InterruptedException {
    if (!isMounted()) {
      try {
        TOOLS.run("mount", "-n", "-t", "ext4", "-o", "loop,noinit_itable", file.toString(), mountPoint.toString());
      } catch (ToolFailure failed) {
        throw new IOException(failed.getMessage() + "; check that the node has loop devices (modprobe loop)", failed);
      }
      ImageFiles.refuseDiscards(file);
    }
  }

  /** Prefers to grow while mounted, which is journaled. That needs CAP_SYS_RESOURCE, which containers may lack. */
  void grow(long bytes, boolean used) throws IOException, InterruptedException {
    mount();
    var device = ImageFiles.loopDevice(file)
        .orElseThrow(() -> new IOException(file + " has no loop device; unmount " + mountPoint));
    ImageFiles.allocate(file, bytes);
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
    ImageFiles.allocate(file, bytes);
  }

  private void growUnmounted() throws IOException, InterruptedException {
    TOOLS.run("umount", "-n", mountPoint.toString());
    try {
      if (ImageFiles.loopDevice(file).isPresent()) {
        throw new IOException(file + " is still mounted elsewhere; wait for running backups, or stop what uses it");
      }
      ImageFiles.check(file, true);
      TOOLS.run("resize2fs", file.toString());
    } finally {
      mount();
    }
  }
}

package dev.keelson.agent.volume.home;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.base.file.FileSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates disk images. They are fully allocated, so that a full disk cannot damage the file system in them. */
public final class ImageFiles {
  /** The file in a home that is mounted through a loop device. */
  public static final String IMAGE = "image";
  /** Killing a slow resize2fs would do more harm than waiting for it. */
  public static final Tools TOOLS = Tools.HOST.withTimeout(Duration.ofHours(6));

  private static final Logger LOG = LoggerFactory.getLogger(ImageFiles.class);

  private ImageFiles() {}

  public static void create(Path file, long bytes) throws IOException, InterruptedException {
    Permissions.set(Files.createFile(file), 0600);
    try {
      TOOLS.run("chattr", "+C", file.toString()); // with copy-on-write, overwriting a block needs new space
    } catch (ToolFailure _) {
      // Only btrfs has this attribute.
    }
    allocate(file, bytes);
  }

  /** Never shrinks the file. */
  public static void allocate(Path file, long bytes) throws IOException, InterruptedException {
    TOOLS.run("fallocate", "--length", Long.toString(bytes), file.toString());
    FileSync.sync(file);
  }

  /** Creates ext4 in a blank file or device. That punches holes, so the image must be allocated again. */
  public static void format(Path blank) throws IOException, InterruptedException {
    TOOLS.run("mkfs.ext4", "-q", "-F", "-m0", "-b4096", "-i8192", "-I256",
        "-Enodiscard,lazy_itable_init=1,lazy_journal_init=1", blank.toString());
  }

  /** Repairs what is safe to repair in an unmounted file system. Without force, only if it has recorded an error. */
  public static void check(Path fileSystem, boolean force) throws IOException, InterruptedException {
    // 1: errors were corrected
    TOOLS.run("sh", "-c", "e2fsck \"$@\" || [ $? = 1 ]", "sh", force ? "-fp" : "-p", fileSystem.toString());
  }

  public static Optional<String> loopDevice(Path file) throws IOException, InterruptedException {
    return TOOLS.run("losetup", "--noheadings", "--output", "NAME", "--associated", file.toString()).lines()
        .map(String::strip).filter(line -> line.startsWith("/dev/")).findFirst();
  }

  /** Disables discards: the loop device would punch holes, whose space the node would offer to other claims. */
  public static void refuseDiscards(Path file) throws InterruptedException {
    try {
      var device = loopDevice(file).orElseThrow(() -> new IOException("it has no loop device"));
      Files.writeString(Path.of("/sys/block", device.substring("/dev/".length()), "queue/discard_max_bytes"), "0");
    } catch (IOException failed) {
      LOG.warn("Failed to protect {} from trimming; do not run fstrim on its file system: {}", file, failed.toString());
    }
  }
}

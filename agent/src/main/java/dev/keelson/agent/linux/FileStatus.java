package dev.keelson.agent.linux;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What statx(2) reports about a file. Symbolic links are not followed.
 *
 * @param mode type and permissions
 * @param bytes the space allocated on disk; holes do not count
 * @param mount identifies the mount that the file is in; before Linux 5.8, only its file system
 * @param changedNanos the ctime, since the epoch
 */
public record FileStatus(int mode, int group, int links, long inode, long bytes, long mount, long changedNanos) {
  static final int AT_SYMLINK_NOFOLLOW = 0x100;
  private static final int AT_NO_AUTOMOUNT = 0x800;
  static final int AT_EMPTY_PATH = 0x1000;
  /** Without this flag, the status of an NFS or FUSE mount point comes from its server, which may not respond. */
  private static final int AT_STATX_DONT_SYNC = 0x4000;
  private static final int STATX_BASIC_STATS = 0x7ff;
  private static final int STATX_MNT_ID = 0x1000;

  // Offsets in struct statx.
  private static final int LINKS = 16;
  private static final int GROUP = 24;
  private static final int MODE = 28;
  private static final int INODE = 32;
  private static final int BLOCKS = 48;
  private static final int CHANGED = 96;
  private static final int DEVICE = 136;
  private static final int MOUNT = 144;
  private static final int STRUCT_BYTES = 256;

  private static final long BLOCK_BYTES = 512;

  // Parts of a mode (inode(7)).
  private static final int PERMISSIONS = 07777;
  private static final int TYPE = 0170000;
  private static final int DIRECTORY = 0040000;
  private static final int REGULAR = 0100000;
  private static final int LINK = 0120000;

  /** Reads the status of a name in an open directory or, for an empty name, of the descriptor; empty if absent. */
  static Optional<FileStatus> read(int descriptor, RawPath name) throws LinuxFailure {
    var struct = new byte[STRUCT_BYTES];
    int flags = AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT | AT_EMPTY_PATH | AT_STATX_DONT_SYNC;
    if (Syscalls.LIBC.statx(descriptor, name.terminated(), flags, STATX_BASIC_STATS | STATX_MNT_ID, struct) < 0) {
      int errno = Syscalls.errno();
      if (errno == Syscalls.ENOENT) {
        return Optional.empty();
      }
      throw Syscalls.failure(errno, "read the status of", name);
    }
    var fields = ByteBuffer.wrap(struct).order(ByteOrder.nativeOrder());
    boolean hasMount = (fields.getInt(0) & STATX_MNT_ID) != 0;
    return Optional.of(new FileStatus(Short.toUnsignedInt(fields.getShort(MODE)), fields.getInt(GROUP),
        fields.getInt(LINKS), fields.getLong(INODE), fields.getLong(BLOCKS) * BLOCK_BYTES,
        fields.getLong(hasMount ? MOUNT : DEVICE),
        TimeUnit.SECONDS.toNanos(fields.getLong(CHANGED)) + fields.getInt(CHANGED + Long.BYTES)));
  }

  public boolean isDirectory() {
    return (mode & TYPE) == DIRECTORY;
  }

  public boolean isRegular() {
    return (mode & TYPE) == REGULAR;
  }

  public boolean isLink() {
    return (mode & TYPE) == LINK;
  }

  /** Returns all bits that chmod(2) sets. */
  public int permissions() {
    return mode & PERMISSIONS;
  }
}

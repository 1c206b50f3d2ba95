package dev.keelson.orchestrator.volume.data;

import org.jspecify.annotations.Nullable;

/**
 * A good backup of a volume.
 *
 * @param base see {@link Repository#base}
 * @param server the server whose retention applies
 * @param node the node that wrote it
 * @param bytes the capacity of the volume at that time
 * @param pinned whether it belongs to a named backup, which retention keeps
 * @param revision the store's revision just before the copy was catalogued; 0 if it is unknown
 * @param usedBytes the size of its files; null if the agent or server ran release 0.2.0
 * @param mount see {@link RepositoryOptions#mount}
 */
public record BackupCopy(String snapshot, String time, String base, String server, String node, long bytes,
    boolean pinned, long revision, @Nullable Long usedBytes, String mount) {
  public BackupCopy(String snapshot, String time, String base, String server, String node, long bytes, boolean pinned,
      long revision, @Nullable Long usedBytes) {
    this(snapshot, time, base, server, node, bytes, pinned, revision, usedBytes, "");
  }

  public BackupCopy(String snapshot, String time, String base, String server, String node, long bytes, boolean pinned) {
    this(snapshot, time, base, server, node, bytes, pinned, 0, null);
  }
}

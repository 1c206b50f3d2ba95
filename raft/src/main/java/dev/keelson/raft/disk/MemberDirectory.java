package dev.keelson.raft.disk;

import dev.keelson.raft.ReplicaSettings;
import dev.keelson.store.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Records which member a log directory belongs to, so that no member continues the log of another one. */
public final class MemberDirectory {
  private static final String FILE = "member";

  private MemberDirectory() {}

  /** Makes the directory this member's, or confirms that it is. */
  public static void claim(ReplicaSettings settings) throws IOException {
    PrivateFiles.create(settings.directory());
    PrivateFiles.restrictTree(settings.directory());
    Path file = settings.directory().resolve(FILE);
    String self = "cluster %x member %x%n".formatted(settings.clusterId(), settings.memberId());
    String owner = Files.exists(file) ? Files.readString(file) : "";
    if (owner.length() < self.length() && self.startsWith(owner)) { // new, or cut short by a power cut or a full disk
      Files.writeString(file, self, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      return;
    }
    if (!owner.equals(self)) {
      throw new IOException("%s holds the log of %s, but this is %s: give this member its own data directory"
          .formatted(settings.directory(), owner.strip(), self.strip()));
    }
  }
}

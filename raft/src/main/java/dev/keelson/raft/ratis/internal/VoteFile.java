package dev.keelson.raft.ratis.internal;

import dev.keelson.raft.FaultHandler;
import dev.keelson.raft.disk.LogFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/**
 * Saves the term and the vote. Ratis renames its new file over the old one even if writing it has failed, so an
 * election on a full disk would leave an empty file, and the member could not start again. Thread-safe.
 */
final class VoteFile implements RaftStorageMetadataFile {
  private final Path file;
  private final FaultHandler faults;
  private RaftStorageMetadata saved;

  VoteFile(Path file, RaftStorageMetadata saved, FaultHandler faults) {
    this.file = file;
    this.saved = saved;
    this.faults = faults;
  }

  @Override
  public synchronized RaftStorageMetadata getMetadata() {
    return saved;
  }

  /** A failure stops the member, because Ratis would continue in a term that a restart forgets. */
  @Override
  public synchronized void persist(RaftStorageMetadata next) throws IOException {
    if (next.equals(saved)) {
      return;
    }
    try {
      LogFiles.writeVote(file, next.getTerm(), next.getVotedFor().toString());
    } catch (IOException failed) {
      faults.logUnwritable(failed);
      throw failed;
    }
    saved = next;
  }
}

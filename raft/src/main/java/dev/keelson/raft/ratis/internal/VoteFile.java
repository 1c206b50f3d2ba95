package dev.keelson.raft.ratis.internal;

import dev.keelson.raft.FaultHandler;
import dev.keelson.raft.disk.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/**
 * Saves the term and the vote, in Ratis' format. Ratis renames its new file over the old one even if writing it has
 * failed, so an election on a full disk would leave an empty file, and the member could not start again. Any thread.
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
      String text = "term=" + next.getTerm() + "\nvotedFor=" + next.getVotedFor() + "\n";
      AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException failed) {
      faults.fault("the log cannot be written", failed);
      throw failed;
    }
    saved = next;
  }
}

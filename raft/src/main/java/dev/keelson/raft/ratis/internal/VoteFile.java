package dev.keelson.raft.ratis.internal;

import dev.keelson.raft.FaultHandler;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
      write("term=" + next.getTerm() + "\nvotedFor=" + next.getVotedFor() + "\n");
    } catch (IOException failed) {
      faults.fault("the log cannot be written", failed);
      throw failed;
    }
    saved = next;
  }

  /** Not with a channel, which fails if Ratis interrupts the thread. Ratis deletes a leftover file when it starts. */
  private void write(String text) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    try (var out = new FileOutputStream(temporary.toFile())) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
      out.getFD().sync();
    }
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
  }
}

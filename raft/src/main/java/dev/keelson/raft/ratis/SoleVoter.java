package dev.keelson.raft.ratis;

import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.disk.ConfigurationFile;
import dev.keelson.raft.disk.LogFiles;
import dev.keelson.raft.ratis.rpc.MemberIds;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this member the only voter before Ratis opens its log, whatever configuration the log contains.
 *
 * <p>Ratis keeps the newest committed configuration in a file beside the log, and uses the one with the highest index.
 * So this class writes a configuration for the next index to that file. The first thing that a new leader appends is
 * the current configuration, which puts it into the log. If the member restarts before that, it finds the file again.
 *
 * <p>The log stays unchanged. Its last entries may have been acknowledged by the lost leader, which this member cannot
 * know. As the only voter, it now commits them.
 */
final class SoleVoter {
  private static final Logger LOG = LoggerFactory.getLogger(SoleVoter.class);

  private SoleVoter() {}

  /**
   * Writes the configuration. The member must not be running.
   *
   * @param applied the last entry of its state
   * @param next the index after the last entry of its log
   */
  static void writeConfiguration(ReplicaSettings settings, LogPosition applied, long next) throws IOException {
    Path directory = RatisNode.storage(settings);
    if (!Files.isDirectory(directory)) {
      if (applied.index() < 0) {
        return; // no log yet: it begins with the members of the settings
      }
      LOG.info("starting a new Raft log from the store, which ends with entry {}", applied.index());
      createEmptyLog(directory, applied.term());
    }
    LogEntryProto entry = LogEntryProto.newBuilder()
        .setIndex(Math.max(next, applied.index() + 1))
        .setConfigurationEntry(RaftConfigurationProto.newBuilder()
            .addPeers(RatisNode.peer(settings.memberId(), RaftPeerRole.FOLLOWER).getRaftPeerProto()))
        .build();
    new ConfigurationFile(directory).write(entry);
    RatisNode.files(settings).forceDirectories();
  }

  /**
   * Whether the member is the only voter of the configuration that Ratis will use.
   *
   * @param inLog the last configuration entry of the log in {@code directory}, or the default instance
   */
  static boolean isSole(Path directory, LogEntryProto inLog, long memberId) throws IOException {
    RaftConfigurationProto newest = new ConfigurationFile(directory).read()
        .filter(inFile -> !inLog.hasConfigurationEntry() || inFile.getIndex() > inLog.getIndex())
        .orElse(inLog).getConfigurationEntry();
    return newest.getOldPeersCount() == 0 && newest.getPeersCount() == 1
        && newest.getPeers(0).getId().equals(MemberIds.of(memberId).toByteString());
  }

  /** Creates an empty log in the state's term, because terms must never decrease. */
  private static void createEmptyLog(Path directory, long term) throws IOException {
    PrivateFiles.create(directory);
    LogFiles.writeVote(directory.resolve(LogFiles.VOTE), term, "");
  }
}

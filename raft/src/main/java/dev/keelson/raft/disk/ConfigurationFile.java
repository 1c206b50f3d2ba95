package dev.keelson.raft.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/** Ratis' file with the newest committed configuration. It is the only copy once that entry is purged from the log. */
public final class ConfigurationFile {
  private final Path file;

  /** @param directory where Ratis has its segments */
  public ConfigurationFile(Path directory) {
    this.file = directory.resolve("raft-meta.conf");
  }

  /** Returns empty if the file is missing or incomplete. */
  public Optional<LogEntryProto> read() throws IOException {
    try {
      return Files.exists(file)
          ? Optional.of(LogEntryProto.parseFrom(Files.readAllBytes(file))).filter(LogEntryProto::hasConfigurationEntry)
          : Optional.empty();
    } catch (InvalidProtocolBufferException halfWritten) {
      return Optional.empty();
    }
  }

  public void write(LogEntryProto configuration) throws IOException {
    LogFiles.replace(file, configuration.toByteArray());
  }

  /**
   * Removes what would keep Ratis from starting. A full disk leaves this file incomplete, and the entry that was being
   * saved is applied again. Ratis also saves the members of its first start, and refuses to start with others until a
   * configuration is committed. Keelson has them in its own state, where they can change.
   */
  public void removeObstacles() throws IOException {
    if (read().isEmpty()) {
      Files.deleteIfExists(file);
    }
    Files.deleteIfExists(file.resolveSibling("raft-meta.bootstrap"));
  }
}

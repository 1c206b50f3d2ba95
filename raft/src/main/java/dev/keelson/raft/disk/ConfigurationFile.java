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
   * Writes the configuration unless the file has it, or a later one. Ratis only logs a failure of its own write, which
   * leaves the old file or an empty one.
   */
  public void ensure(LogEntryProto configuration) throws IOException {
    if (read().filter(saved -> saved.getIndex() >= configuration.getIndex()).isEmpty()) {
      write(configuration);
    }
  }
}

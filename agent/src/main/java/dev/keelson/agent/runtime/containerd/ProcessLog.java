package dev.keelson.agent.runtime.containerd;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a process that keeps its file open and appends to it. A long log is copied to {@code FILE.1}, and the file
 * is truncated. Lines written in between may be lost.
 */
record ProcessLog(Path file, long bytesMax) {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessLog.class);

  void rotate() {
    try {
      if (Files.exists(file) && Files.size(file) >= bytesMax) {
        Files.copy(file, Path.of(file + ".1"), StandardCopyOption.REPLACE_EXISTING);
        FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING).close();
      }
    } catch (IOException full) {
      LOG.warn("Failed to rotate {}: {}", file, full.getMessage());
    }
  }
}

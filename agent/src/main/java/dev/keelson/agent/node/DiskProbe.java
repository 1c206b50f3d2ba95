package dev.keelson.agent.node;

import dev.keelson.agent.linux.PageCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes two file system calls that wait for the disk of the agent's data, without writing to it: a write every few
 * seconds would wear an SD card. Only the time that they take matters.
 */
public record DiskProbe(Path data) implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);

  @Override
  public void run() {
    try {
      Files.createDirectory(data.resolve("pods")); // waits for a frozen file system before it finds the directory
    } catch (IOException _) {
      // It exists.
    }
    var file = data.resolve(StoredRegistration.UID_FILE);
    try {
      PageCache.drop(file);
      var _ = Files.readAllBytes(file);
    } catch (IOException failed) {
      LOG.debug("Failed to read {} past the page cache: {}", file, failed.toString());
    }
  }
}

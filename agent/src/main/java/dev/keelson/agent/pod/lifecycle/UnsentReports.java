package dev.keelson.agent.pod.lifecycle;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.ContainerState;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores reports about terminated pods on disk until they are written to the API. By then the container runtime has
 * deleted the containers, so a restarted agent could not find out how they ended. Thread-safe.
 */
final class UnsentReports {
  private static final Logger LOG = LoggerFactory.getLogger(UnsentReports.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path directory;
  private final Map<ObjectKey, Report> loaded = new LinkedHashMap<>();
  private final ReentrantLock lock = new ReentrantLock();

  /** The reports on disk, by pod uid. */
  private final Map<String, Report> saved = new HashMap<>();

  private UnsentReports(Path directory) {
    this.directory = directory;
  }

  /** Loads the reports that an earlier agent has left. */
  static UnsentReports open(Path directory) throws IOException {
    Files.createDirectories(
        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    var unsent = new UnsentReports(directory);
    try (var files = Files.newDirectoryStream(directory, "*.json")) {
      for (var file : files) {
        unsent.read(file);
      }
    }
    return unsent;
  }

  private void read(Path file) throws IOException {
    try {
      var entry = JSON.readTree(Files.readAllBytes(file));
      if (entry.path("status") instanceof ObjectNode status) {
        var report = new Report(entry.path("uid").asText(), PodStatus.of(status), entry.path("remove").asBoolean());
        loaded.put(new ObjectKey(entry.path("namespace").asText(), entry.path("name").asText()), report);
        saved.put(report.uid(), report);
        return;
      }
      LOG.warn("Discarding the empty pod status in {}", file);
    } catch (IOException unreadable) {
      LOG.warn("Discarding the unreadable pod status in {}: {}", file, unreadable.getMessage());
    }
    Files.delete(file); // the machine crashed during the write
  }

  /** Returns the reports that {@link #open} has loaded. */
  Map<ObjectKey, Report> loaded() {
    return Map.copyOf(loaded);
  }

  /** Must be called before the containers are deleted. */
  void save(ObjectKey key, Report report) {
    lock.lock();
    try {
      if (saved.containsKey(report.uid())
          || !report.status().json().findValues(ContainerState.TERMINATED_FIELD).isEmpty()) {
        saved.put(report.uid(), report);
        write(key, report);
      }
    } catch (IOException full) {
      LOG.atWarn().addKeyValue("pod", key).log(
          "Failed to save the pod's status; it is lost if the agent exits before sending it: {}", full.getMessage());
    } finally {
      lock.unlock();
    }
  }

  /** Does not sync, because the thread that manages all pods calls it. A power cut may lose the report. */
  private void write(ObjectKey key, Report report) throws IOException {
    var entry = JSON.createObjectNode().put("namespace", key.namespace()).put("name", key.name())
        .put("uid", report.uid()).put("remove", report.remove());
    entry.set("status", report.status().json());
    var tempFile = directory.resolve(report.uid() + ".new");
    Files.write(tempFile, JSON.writeValueAsBytes(entry));
    Files.move(tempFile, file(report), StandardCopyOption.ATOMIC_MOVE);
  }

  private Path file(Report report) {
    return directory.resolve(report.uid() + ".json");
  }

  /** Deletes a report that was written or whose pod is gone, unless a newer one has replaced it. */
  void discard(Report report) {
    lock.lock();
    try {
      if (saved.remove(report.uid(), report)) {
        Files.deleteIfExists(file(report));
      }
    } catch (IOException failed) {
      LOG.warn("Failed to delete a saved pod status after sending it: {}", failed.getMessage());
    } finally {
      lock.unlock();
    }
  }

  boolean isSaved(Report report) {
    lock.lock();
    try {
      return saved.containsKey(report.uid());
    } finally {
      lock.unlock();
    }
  }
}

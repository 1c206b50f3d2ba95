package dev.keelson.agent.device.plugin;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.node.ReportedResources;
import dev.keelson.base.Causes;
import dev.keelson.orchestrator.value.Labels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which extended resources belong to plugins. Otherwise a restarted agent would take their capacity for one
 * that an administrator has set, and start pods without devices. Each name is stored as an empty file, which cannot be
 * damaged.
 */
record ResourceNames(Path directory) {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceNames.class);

  static boolean isValid(String name) {
    return ReportedResources.isExtended(name) && !name.startsWith("requests.") && Labels.keyErrors(name).isEmpty()
        && Labels.keyErrors("requests." + name).isEmpty();
  }

  List<String> read() throws IOException {
    return OwnedFiles.entries(directory).stream().map(file -> file.getFileName().toString().replace('+', '/'))
        .filter(ResourceNames::isValid).toList();
  }

  void add(String name) {
    try {
      Files.createDirectories(directory);
      Files.write(file(name), new byte[0]);
    } catch (IOException failed) {
      LOG.warn("Failed to record the resource {} of a device plugin: {}", name, Causes.of(failed));
    }
  }

  void remove(String name) {
    try {
      Files.deleteIfExists(file(name));
    } catch (IOException failed) {
      LOG.warn("Failed to delete the record of the resource {}: {}", name, Causes.of(failed));
    }
  }

  private Path file(String name) {
    return directory.resolve(name.replace('/', '+'));
  }
}

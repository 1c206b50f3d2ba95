package dev.keelson.setup.install;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.NamedFiles;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Chooses which of a backup's named files a restore writes. Their paths come from the backup, and root writes them.
 *
 * @param own the machine's configuration with the flags of the command, which the operator has chosen
 * @param anywhere whether the operator allows files outside Keelson's directories
 */
record RestoredFiles(MachineLayout layout, Path pki, MachineConfig own, boolean anywhere) {
  /**
   * The contents without the files that no setting names. Throws a UserError if a file needs the operator's consent.
   *
   * @param inherited the values of the flags that the server takes from the restored store
   */
  Contents select(Contents backup, MachineConfig restored, Collection<String> inherited, Progress progress) {
    var chosen = inputs(own);
    var needed = inputs(restored);
    needed.addAll(inherited);
    var selected = new TreeMap<String, String>();
    new TreeMap<>(backup.named()).forEach((name, text) -> {
      var file = pki.resolve(name).normalize().toString();
      if (needed.contains(file)) {
        selected.put(file, text);
      } else {
        progress.step("Skipping " + file + " of the backup, because no setting names it; to get it, give its flag");
      }
    });
    var outside = selected.keySet().stream().filter(file -> !chosen.contains(file) && isNewOutside(Path.of(file)))
        .toList();
    if (!anywhere && !outside.isEmpty()) {
      throw new UserError("the backup would create files outside Keelson's directories ("
          + String.join(", ", outside) + "): if you expect them, add --allow-outside-files");
    }
    return new Contents(backup.keys(), backup.config(), selected);
  }

  private boolean isNewOutside(Path file) {
    return Files.notExists(file)
        && Stream.of(layout.configDirectory(), layout.serverData(), pki.normalize()).noneMatch(file::startsWith);
  }

  /** The units run in the root directory, so relative paths begin there. */
  private static Set<String> inputs(MachineConfig config) {
    var files = new HashSet<String>();
    for (var value : config.values(Program.SERVER).values()) {
      if (NamedFiles.isInput(value.key().name())) {
        value.items().forEach(item -> files.add(Path.of("/").resolve(item).normalize().toString()));
      }
    }
    return files;
  }
}

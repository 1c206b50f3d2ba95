package dev.keelson.orchestrator.operations.backup.destination;

import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Backups in a directory, which need not exist yet. */
public record DirectoryTarget(Path directory) implements BackupTarget {
  @Override
  public String location(String name) {
    return directory.resolve(name).toString();
  }

  @Override
  public List<Entry> list() throws IOException {
    if (Files.notExists(directory)) {
      return List.of();
    }
    try (var files = Files.list(directory)) {
      return files.filter(Files::isRegularFile).sorted()
          .map(file -> new Entry(file.getFileName().toString(), file.toFile().length())).toList();
    }
  }

  @Override
  public Manifest manifest(String name) throws IOException {
    try (var in = Files.newInputStream(directory.resolve(name))) {
      return BackupFile.manifestOf(in, location(name));
    }
  }

  @Override
  public BackupFile open(String name) throws IOException {
    return BackupFile.open(directory.resolve(name));
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(directory.resolve(name));
  }
}

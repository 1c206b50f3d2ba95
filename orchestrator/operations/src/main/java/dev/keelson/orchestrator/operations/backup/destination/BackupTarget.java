package dev.keelson.orchestrator.operations.backup.destination;

import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import java.io.IOException;
import java.util.List;

/** A place with backups. A file that is not an intact backup is a {@link dev.keelson.base.UserError}. */
public interface BackupTarget {
  /** A file, which need not be a backup. */
  record Entry(String name, long bytes) {}

  /** The path or URL of a file; that of the place itself for an empty name. */
  String location(String name);

  /** Sorted by name, without subdirectories. */
  List<Entry> list() throws IOException;

  /** Reads only the beginning of the file. */
  Manifest manifest(String name) throws IOException;

  /** Reads the whole file. */
  BackupFile open(String name) throws IOException;

  void delete(String name) throws IOException;
}

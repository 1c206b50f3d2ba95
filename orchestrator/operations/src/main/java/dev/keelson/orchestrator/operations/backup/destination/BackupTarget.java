package dev.keelson.orchestrator.operations.backup.destination;

import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import java.io.IOException;
import java.util.List;

/** A directory or S3 folder with backups. Reading a damaged backup throws a {@link dev.keelson.base.UserError}. */
public interface BackupTarget {
  /** A file, which need not be a backup. */
  record Entry(String name, long bytes) {}

  /** Returns the path or URL of a file, or of the target itself if the name is empty. */
  String location(String name);

  /** Lists the files by name, without subdirectories. */
  List<Entry> list() throws IOException;

  /** Reads only the beginning of the file. */
  Manifest manifest(String name) throws IOException;

  /** Opens a backup, and reads it once to verify its checksum. */
  BackupFile open(String name) throws IOException;

  void delete(String name) throws IOException;
}

package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import java.io.IOException;
import java.nio.file.Path;

/** Opens a backup wherever it is. */
public final class BackupSource {
  private BackupSource() {}

  /**
   * Fetches the backup if it is in S3, and checks its checksum.
   *
   * @param location a path, or an {@code s3://} URL
   * @param scratch an existing directory with room for the download; nothing is left in it
   */
  public static BackupFile open(String location, S3Flags s3, Path scratch) throws IOException {
    if (!S3Url.isS3Url(location)) {
      return BackupFile.open(Path.of(location));
    }
    var url = S3Url.parse(location);
    if (url.name().isEmpty()) {
      throw new UserError(url + " is a folder: name one backup (\"keelson backup list " + url + "\" shows them)");
    }
    return s3.target(url.parent(), scratch).open(url.name());
  }
}

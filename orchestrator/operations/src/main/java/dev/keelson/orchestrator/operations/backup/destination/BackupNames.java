package dev.keelson.orchestrator.operations.backup.destination;

import dev.keelson.orchestrator.operations.backup.file.Manifest;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The names of backups that the user has not named: {@code keelson-SERVER-CLUSTER-20260131T120000Z.backup}. */
public final class BackupNames {
  public static final String SUFFIX = ".backup";

  private static final int CLUSTER_LETTERS = 8;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private BackupNames() {}

  public static String of(Manifest manifest) {
    return prefix(manifest) + TIME.format(manifest.taken()) + SUFFIX;
  }

  /** What the names of one server's backups begin with. */
  public static String prefix(Manifest manifest) {
    return ("keelson-" + manifest.server() + "-" + cluster(manifest) + "-").replaceAll("[^\\w.-]", "_");
  }

  /** Enough of the cluster's identity to tell clusters apart. */
  public static String cluster(Manifest manifest) {
    return manifest.cluster().substring(0, Math.min(manifest.cluster().length(), CLUSTER_LETTERS));
  }
}

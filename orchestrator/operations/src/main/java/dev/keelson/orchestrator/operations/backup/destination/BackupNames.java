package dev.keelson.orchestrator.operations.backup.destination;

import dev.keelson.orchestrator.operations.backup.file.Manifest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The names of backups that the user has not named: {@code keelson-SERVER-CLUSTER-20260131T120000Z.backup}. */
public final class BackupNames {
  public static final String SUFFIX = ".backup";

  private static final int CLUSTER_ID_LENGTH = 8;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private BackupNames() {}

  public static String of(Manifest manifest) {
    return prefix(manifest) + TIME.format(manifest.taken()) + SUFFIX;
  }

  /** The time in a name; empty unless it is a standard name of the manifest's cluster. */
  public static Optional<Instant> time(String name, Manifest manifest) {
    var parts = Pattern.compile("keelson-.+-" + Pattern.quote(cluster(manifest)) + "-(\\w+)\\.backup").matcher(name);
    try {
      return parts.matches() ? Optional.of(TIME.parse(parts.group(1), Instant::from)) : Optional.empty();
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /** Returns the common prefix of one server's backup names. */
  public static String prefix(Manifest manifest) {
    return ("keelson-" + manifest.server() + "-" + cluster(manifest) + "-").replaceAll("[^\\w.-]", "_");
  }

  /** Returns the cluster's ID, shortened for use in names. */
  public static String cluster(Manifest manifest) {
    return manifest.cluster().substring(0, Math.min(manifest.cluster().length(), CLUSTER_ID_LENGTH));
  }
}

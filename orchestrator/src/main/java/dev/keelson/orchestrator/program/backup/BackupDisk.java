package dev.keelson.orchestrator.program.backup;

import dev.keelson.gotext.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file system that a backup directory was on. If that is not mounted, backups would fill the disk below the mount
 * point, and be hidden by the next mount.
 */
record BackupDisk(String directory, String mountPoint) {
  private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

  /** The directory must exist. */
  static BackupDisk of(Path directory) throws IOException {
    var real = directory.toRealPath() + "/";
    return new BackupDisk(directory.toString(), mountPoints().stream().filter(point -> real.startsWith(point + "/"))
        .max(Comparator.comparingInt(String::length)).orElse("/"));
  }

  /** Whether that directory is this one, and its file system is not mounted. */
  boolean isMissingFor(Path target) throws IOException {
    return directory.equals(target.toString()) && !mountPoint.equals("/") && !mountPoints().contains(mountPoint);
  }

  private static List<String> mountPoints() throws IOException {
    return TextFile.textIfExists(Path.of("/proc/self/mounts")).lines().map(line -> line.split(" ", -1))
        .filter(fields -> fields.length > 1).map(fields -> unescape(fields[1])).toList();
  }

  private static String unescape(String field) {
    return OCTAL_ESCAPE.matcher(field)
        .replaceAll(escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 8))));
  }
}

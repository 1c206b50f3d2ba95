package dev.keelson.orchestrator.volume.data;

import java.util.List;
import java.util.stream.Stream;

/**
 * How a job treats the repository of a volume. Agents of earlier releases ignore it.
 *
 * @param kept catalogued snapshots that must stay
 * @param attempt marks the snapshots of a backup; marked snapshots that are not kept are leftovers of killed backups
 * @param read the part of the data to read, as {@code N/TOTAL} with at most 256 parts; empty for none
 * @param repair whether a check may repair the repository
 * @param elsewhere snapshots catalogued under another location, which may have been this repository's; they must stay
 *     too
 * @param mount the mount point of the directory of repositories on a node that has written there; empty if that
 *     directory was on the root's or the volumes' file system
 */
public record RepositoryOptions(List<String> kept, String attempt, String read, boolean repair, List<String> elsewhere,
    String mount) {
  public static final RepositoryOptions NONE = new RepositoryOptions(List.of(), "", "", false);
  public static final String ALL_DATA = "1/1";
  public static final int PARTS_MAX = 256;

  public RepositoryOptions(List<String> kept, String attempt, String read, boolean repair) {
    this(kept, attempt, read, repair, List.of(), "");
  }

  /** Returns those of the snapshots that the catalog does not need. Its ids may be abbreviated. */
  public List<String> withoutKept(List<String> snapshots) {
    return snapshots.stream()
        .filter(id -> Stream.concat(kept.stream(), elsewhere.stream()).noneMatch(id::startsWith)).toList();
  }

  /** A {@link #read} that a node has reported; empty if it is malformed. */
  public static String validPart(String part) {
    return part.matches("\\d{1,3}/\\d{1,3}") ? part : "";
  }
}

package dev.keelson.orchestrator.operations.backup.destination;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes the old backups of one server in one target. A file qualifies only if its manifest names that server and
 * cluster, and its name is the one derived from the manifest. Renamed copies, damaged files and backups of an earlier
 * cluster on the same machine therefore stay. So do backups from another timeline of the same cluster: from before a
 * restore, or from the original of a cluster that was restored for a drill.
 */
public final class Retention {
  /** Sorts by revision first, because a clock can be set back. */
  private static final Comparator<Manifest> NEWEST_FIRST =
      Comparator.comparingLong(Manifest::revision).thenComparing(Manifest::taken).reversed();

  private final BackupTarget target;
  private final Manifest own;

  /** {@code own} is the manifest of the server's latest backup. */
  public Retention(BackupTarget target, Manifest own) {
    this.target = target;
    this.own = own;
  }

  /** The server's backups, the newest first. */
  private List<Manifest> backups() throws IOException {
    var manifests = new ArrayList<Manifest>();
    for (var entry : target.list()) {
      if (entry.name().startsWith(BackupNames.prefix(own))) {
        manifest(entry.name()).filter(found -> isOwn(found) && BackupNames.of(found).equals(entry.name()))
            .ifPresent(manifests::add);
      }
    }
    return manifests.stream().sorted(NEWEST_FIRST).toList();
  }

  /**
   * Returns when the cluster's backups with standard names were taken. Includes other servers' backups and currently
   * unreadable ones, because they need the same volume snapshots.
   */
  public List<Moment> moments() throws IOException {
    var moments = new ArrayList<Moment>();
    for (var entry : target.list()) {
      BackupNames.time(entry.name(), own).ifPresent(time -> moments.add(new Moment(time, revision(entry.name()))));
    }
    return moments;
  }

  private long revision(String name) {
    try {
      return manifest(name).map(Manifest::revision).orElse(0L);
    } catch (IOException unreadable) {
      return 0;
    }
  }

  /** Also compares revisions, because "etcdutl snapshot restore" can keep the store's ID but lowers its revision. */
  private boolean isOwn(Manifest found) {
    return found.cluster().equals(own.cluster()) && found.server().equals(own.server())
        && found.storeClusterId().equals(own.storeClusterId()) && found.revision() <= own.revision();
  }

  /**
   * Keeps the newest backups, and always an intact one; deletes nothing if none is intact.
   *
   * @param verified the name of a backup that was just verified, which saves reading another
   * @param complete the names of the newest backups with all chosen volumes; they are kept too
   * @return the deleted backups
   */
  public List<Manifest> prune(int keep, Optional<String> verified, List<String> complete) throws IOException {
    var backups =
        backups().stream().collect(Collectors.partitioningBy(each -> each.reason().equals(Manifest.INTERIM)));
    var regular = backups.getOrDefault(false, List.of());
    var expired = new ArrayList<>(verified.isPresent() ? backups.getOrDefault(true, List.of()) : List.<Manifest>of());
    var spared = new HashSet<>(Stream.concat(verified.stream(), complete.stream()).toList());
    if (regular.size() > keep) {
      var names = regular.stream().map(BackupNames::of).toList();
      (verified.filter(names::contains).isPresent() ? verified : firstIntact(names)).ifPresent(good -> {
        spared.add(good);
        expired.addAll(regular.subList(keep, regular.size()));
      });
    }
    expired.removeIf(backup -> spared.contains(BackupNames.of(backup)));
    for (var backup : expired) {
      target.delete(BackupNames.of(backup));
    }
    return expired;
  }

  private Optional<String> firstIntact(List<String> names) throws IOException {
    for (var name : names) {
      try (var _ = target.open(name)) {
        return Optional.of(name);
      } catch (UserError damaged) {
        // An older one may be intact.
      }
    }
    return Optional.empty();
  }

  private Optional<Manifest> manifest(String name) throws IOException {
    try {
      return Optional.of(target.manifest(name));
    } catch (UserError notABackup) {
      return Optional.empty();
    }
  }
}

package dev.keelson.orchestrator.operations.backup.destination;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Deletes the old backups of one server in one target. A file counts as one of them only if its manifest names that
 * server and cluster, and it has the name that was derived from this manifest. So copies under other names, damaged
 * files and the backups of an earlier cluster on the same machine stay. So do those of another history of the same
 * cluster: from before a restore, or from the original of a copy that was restored for a drill.
 */
public final class Retention {
  /** By revision first, because a clock can be set back. */
  private static final Comparator<Manifest> NEWEST_FIRST =
      Comparator.comparingLong(Manifest::revision).thenComparing(Manifest::taken).reversed();

  private final BackupTarget target;
  private final Manifest own;

  /** {@code own} is that of the server's latest backup. */
  public Retention(BackupTarget target, Manifest own) {
    this.target = target;
    this.own = own;
  }

  /** The names of the server's backups, the newest first. */
  private List<String> names() throws IOException {
    var manifests = new ArrayList<Manifest>();
    for (var entry : target.list()) {
      if (entry.name().startsWith(BackupNames.prefix(own))) {
        manifest(entry.name()).filter(found -> isOwn(found) && BackupNames.of(found).equals(entry.name()))
            .ifPresent(manifests::add);
      }
    }
    return manifests.stream().sorted(NEWEST_FIRST).map(BackupNames::of).toList();
  }

  /**
   * When the cluster's backups with standard names were taken. Those of other servers need the same snapshots of
   * volumes, and so does one that cannot be read at the moment.
   */
  public List<Instant> times() throws IOException {
    return target.list().stream().flatMap(entry -> BackupNames.time(entry.name(), own).stream()).toList();
  }

  /** "etcdutl snapshot restore" can keep the store's id, and sets its revision back. */
  private boolean isOwn(Manifest found) {
    return found.cluster().equals(own.cluster()) && found.server().equals(own.server())
        && found.storeClusterId().equals(own.storeClusterId()) && found.revision() <= own.revision();
  }

  /**
   * Keeps the newest backups, and always an intact one; deletes nothing if none is intact.
   *
   * @param verified the name of one that was just read back, which saves reading another
   * @param complete the name of the newest one that has all chosen volumes, which stays too
   * @return the locations of those that were deleted
   */
  public List<String> prune(int keep, Optional<String> verified, Optional<String> complete) throws IOException {
    var names = names();
    if (names.size() <= keep) {
      return List.of();
    }
    var good = verified.isPresent() && names.contains(verified.get()) ? verified : firstIntact(names);
    var deleted = new ArrayList<String>();
    for (var name : names.subList(keep, names.size())) {
      if (good.isPresent() && !good.get().equals(name) && !complete.equals(Optional.of(name))) {
        target.delete(name);
        deleted.add(target.location(name));
      }
    }
    return deleted;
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
    } catch (UserError foreign) {
      return Optional.empty();
    }
  }
}

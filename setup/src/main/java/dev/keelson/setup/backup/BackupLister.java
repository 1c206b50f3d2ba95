package dev.keelson.setup.backup;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.destination.BackupNames;
import dev.keelson.orchestrator.operations.backup.destination.BackupTarget;
import dev.keelson.orchestrator.operations.backup.destination.DirectoryTarget;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Implements {@code keelson backup list}, and finds the newest backup. Changes nothing, and needs no server. */
record BackupLister(ServerOptions.Server server, Consumer<String> out) {
  /** The directory for downloads. /tmp is unsuitable, because it is often in memory. */
  static final Path DOWNLOADS = Path.of(System.getenv().getOrDefault("TMPDIR", "/var/tmp"));

  private static final String ROW = "%-20s  %-12s  %-8s  %9s  %10s  %-10s  %-12s  %s";

  /** @param manifest empty if the file is damaged */
  private record Found(BackupTarget.Entry file, Optional<Manifest> manifest) {}

  void list(Optional<String> dirOrUrl) throws IOException {
    boolean isFirst = true;
    for (var target : dirOrUrl.isEmpty() ? targets() : List.of(target(dirOrUrl.get()))) {
      var backups = backups(target);
      if (backups.isEmpty()) {
        out.accept("There are no backups in " + target.location("") + ".");
      } else if (isFirst) {
        isFirst = false;
        out.accept(ROW.formatted("TIME", "SERVER", "CLUSTER", "REVISION", "SIZE", "REASON", "NEEDS", "FILE"));
      }
      backups.forEach(found -> out.accept(row(found, target.location(found.file().name()))));
    }
  }

  private static String row(Found found, String location) {
    var size = formatSize(found.file().bytes());
    return found.manifest().map(manifest -> ROW.formatted(manifest.time(), manifest.server(),
            BackupNames.cluster(manifest), manifest.revision(), size, manifest.reason(),
            manifest.needsPassphrase() ? "passphrase" : "token " + manifest.tokenId(), location))
        .orElse(ROW.formatted("unreadable", "-", "-", "-", size, "-", "-", location));
  }

  /**
   * The name of the newest backup. Revisions decide, because a clock can be wrong. Throws a {@link UserError} if the
   * newest is damaged or gone, since the check of an older one would say nothing about it.
   *
   * @param latest the last backup that this server is known to have saved for these targets
   * @param now only chooses between the backups of several clusters, and between those of the same revision
   */
  static String newest(BackupTarget target, Optional<Manifest> latest, Instant now) throws IOException {
    var backups = backups(target);
    Comparator<Manifest> byTime =
        Comparator.comparing((Manifest each) -> !each.taken().isAfter(now)).thenComparing(Manifest::taken);
    var reference = latest.or(() -> backups.stream().flatMap(found -> found.manifest().stream()).max(byTime));
    var newest = backups.stream().filter(found -> found.manifest().filter(manifest -> reference.stream().anyMatch(own ->
            own.cluster().equals(manifest.cluster()) && own.storeClusterId().equals(manifest.storeClusterId())))
        .isPresent())
        .max(Comparator.comparing(found -> found.manifest().orElseThrow(),
            Comparator.comparingLong(Manifest::revision).thenComparing(byTime)));
    long revision = newest.flatMap(Found::manifest).map(Manifest::revision).orElse(-1L);
    if (latest.isPresent() && revision < latest.get().revision()) {
      throw new UserError("this server's last backup " + target.location(BackupNames.of(latest.get())) + " is missing"
          + " or damaged: run \"keelson backup save\", or name an older one");
    }
    // Opening an unreadable file that claims to be later reports its damage.
    return newest.flatMap(Found::manifest).flatMap(best -> backups.stream().filter(found -> found.manifest().isEmpty()
            && BackupNames.time(found.file().name(), best).filter(best.taken()::isBefore).isPresent()).findFirst())
        .or(() -> newest).or(() -> backups.stream().findFirst()).map(found -> found.file().name()).orElseThrow(
            () -> new UserError("there is no backup in " + target.location("") + ": run \"keelson backup save\""));
  }

  List<BackupTarget> targets() throws IOException {
    server.targets().check();
    var targets = new ArrayList<BackupTarget>(List.of(server.targets().directory()));
    server.targets().bucket(DOWNLOADS).ifPresent(targets::add);
    return targets;
  }

  private BackupTarget target(String dirOrUrl) throws IOException {
    return S3Url.isS3Url(dirOrUrl) ? server.targets().s3().target(S3Url.parse(dirOrUrl), DOWNLOADS)
        : new DirectoryTarget(Path.of(dirOrUrl));
  }

  /** Lists the backups from oldest to newest, after the unreadable files that are named like backups. */
  private static List<Found> backups(BackupTarget target) throws IOException {
    var found = new ArrayList<Found>();
    for (var file : target.list().stream().filter(entry -> !entry.name().startsWith(".")).toList()) {
      try {
        found.add(new Found(file, Optional.of(target.manifest(file.name()))));
      } catch (UserError unreadable) {
        if (file.name().endsWith(BackupNames.SUFFIX)) {
          found.add(new Found(file, Optional.empty()));
        }
      }
    }
    found.sort(Comparator.comparing(each -> each.manifest().map(Manifest::taken).orElse(Instant.MIN)));
    return found;
  }

  static String formatSize(long bytes) {
    return bytes < 1 << 20 ? Math.ceilDiv(bytes, 1 << 10) + " KiB"
        : String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
  }
}

package dev.keelson.setup.backup;

import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.operations.backup.BackupSource;
import dev.keelson.orchestrator.operations.backup.destination.BackupNames;
import dev.keelson.orchestrator.operations.backup.destination.BackupTarget;
import dev.keelson.orchestrator.operations.backup.destination.DirectoryTarget;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** {@code keelson backup list} and {@code verify}. They change nothing, and need no server. */
record Inspecting(ServerOptions.Server server, Consumer<String> out) {
  /** Not /tmp, which is often in memory. */
  static final Path DOWNLOADS = Path.of(System.getenv().getOrDefault("TMPDIR", "/var/tmp"));

  private static final String ROW = "%-20s  %-12s  %-8s  %9s  %10s  %-10s  %-12s  %s";

  /** @param manifest empty if the file is damaged */
  private record Found(BackupTarget.Entry file, Optional<Manifest> manifest) {}

  void list(Optional<String> place) throws IOException {
    boolean isFirst = true;
    for (var target : place.isEmpty() ? targets() : List.of(target(place.get()))) {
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
    var size = size(found.file().bytes());
    return found.manifest().map(manifest -> ROW.formatted(manifest.time(), manifest.server(),
            BackupNames.cluster(manifest), manifest.revision(), size, manifest.reason(),
            manifest.needsPassphrase() ? "passphrase" : "token " + manifest.tokenId(), location))
        .orElse(ROW.formatted("unreadable", "-", "-", "-", size, "-", "-", location));
  }

  /** {@code given} must open the backup; the server's own secret is used if it is the backup's. */
  void verify(Optional<String> location, Optional<BackupSecret> given) throws IOException {
    if (location.isPresent()) {
      verify(BackupSource.open(location.get(), server.targets().s3(), DOWNLOADS), given);
      return;
    }
    for (var target : targets()) {
      verify(target.open(newest(target, SystemTime.CLOCK.instant())), given);
    }
  }

  /** A backup that was taken while the clock was ahead counts only if there is no other. */
  static String newest(BackupTarget target, Instant now) throws IOException {
    var backups = backups(target);
    if (backups.isEmpty()) {
      throw new UserError("there is no backup in " + target.location("") + ": run \"keelson backup save\"");
    }
    return backups.reversed().stream()
        .filter(found -> found.manifest().filter(manifest -> !manifest.taken().isAfter(now)).isPresent())
        .findFirst().orElse(backups.getLast()).file().name();
  }

  private void verify(BackupFile opened, Optional<BackupSecret> given) throws IOException {
    try (var backup = opened) {
      var manifest = backup.manifest();
      var secret = given.isPresent() ? given : ownSecret(manifest);
      if (secret.isPresent()) {
        backup.unlock(secret.get()).verify();
      }
      out.accept("%s is intact: revision %d of cluster %s, saved on %s at %s by Keelson %s.".formatted(backup.name(),
          manifest.revision(), BackupNames.cluster(manifest), manifest.server(), manifest.time(), manifest.version()));
      out.accept(secret.isPresent() ? "It was decrypted with " + manifest.protection() + "."
          : "Only its checksum was checked. To decrypt it, give " + manifest.protection() + " with "
              + (manifest.needsPassphrase() ? "--passphrase-file." : "--token-file."));
    }
  }

  private Optional<BackupSecret> ownSecret(Manifest manifest) throws IOException {
    var files = server.files();
    return files.passphrase().isEmpty() && !Files.isReadable(files.certDir()) ? Optional.empty()
        : files.secret().filter(secret -> secret.tokenId().equals(manifest.tokenId()));
  }

  private List<BackupTarget> targets() throws IOException {
    server.targets().check();
    var targets = new ArrayList<BackupTarget>(List.of(server.targets().directory()));
    server.targets().bucket(DOWNLOADS).ifPresent(targets::add);
    return targets;
  }

  private BackupTarget target(String place) throws IOException {
    return S3Url.isOne(place) ? server.targets().s3().target(S3Url.parse(place), DOWNLOADS)
        : new DirectoryTarget(Path.of(place));
  }

  /** The newest last, and before all those files that are named like a backup and are not one. */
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

  static String size(long bytes) {
    return bytes < 1 << 20 ? Math.ceilDiv(bytes, 1 << 10) + " KiB"
        : String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
  }
}

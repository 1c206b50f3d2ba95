package dev.keelson.setup.backup;

import dev.keelson.orchestrator.operations.backup.BackupFlags;
import dev.keelson.orchestrator.operations.backup.ScheduleFlags;
import dev.keelson.orchestrator.operations.backup.ServerFiles;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that name the server and its backups. Those that are not given come from its configuration file. */
final class ServerOptions {
  @Option(names = "--config", paramLabel = "FILE",
      description = "The server's configuration file (default: /etc/keelson/config.yaml, unless --data-dir is given).")
  private @Nullable Path config;

  @Option(names = "--data-dir", paramLabel = "DIR",
      description = "The server's data directory (default: as configured, or else /var/lib/keelson).")
  private @Nullable Path dataDirectory;

  @Option(names = "--cert-dir", paramLabel = "DIR",
      description = "The server's certificate directory (default: as configured, or else DATA-DIR/pki).")
  private @Nullable Path certDir;

  @Option(names = "--wal-dir", paramLabel = "DIR",
      description = "The directory of the server's log (default: as configured, or else in the data directory).")
  private @Nullable Path log;

  @Option(names = {"--passphrase-file", "--backup-passphrase-file"}, paramLabel = "FILE",
      description = "File with the passphrase that encrypts the backup (default: as configured, or else the server"
          + " token encrypts it).")
  private @Nullable Path passphrase;

  @Mixin
  private BackupFlags targets = new BackupFlags();

  /** {@code kubeconfig} is that of the server's administrator. */
  record Server(ServerFiles files, BackupFlags targets, Optional<Path> log, Path kubeconfig) {}

  BackupFlags givenTargets() {
    return targets;
  }

  boolean givesPassphrase() {
    return passphrase != null;
  }

  Server server() {
    return server(null);
  }

  Server server(@Nullable Path kubeconfig) {
    var layout = MachineLayout.SYSTEM;
    var file = Optional.ofNullable(config)
        .or(() -> Optional.of(layout.config()).filter(usual -> dataDirectory == null && !Files.notExists(usual)));
    var settings = file.map(MachineConfig::read);
    settings.ifPresent(read -> read.check(Program.SERVER));
    var configured = ScheduleFlags.parseFrom(settings.map(read -> read.flags(Program.SERVER)).orElse(List.of()));
    var data = path(dataDirectory, settings, "data-dir").orElse(layout.serverData());
    var keys = path(certDir, settings, "cert-dir").orElse(data.resolve("pki"));
    return new Server(new ServerFiles(data, keys, file, Optional.ofNullable(passphrase).or(configured::passphrase)),
        targets.or(configured.targets()), path(log, settings, "wal-dir"),
        path(kubeconfig, settings, "write-kubeconfig").orElse(keys.resolve("admin.conf")));
  }

  /** The service runs in the root directory, so a configured relative path begins there. */
  private static Optional<Path> path(@Nullable Path given, Optional<MachineConfig> settings, String key) {
    return Optional.ofNullable(given).or(() -> settings.flatMap(read -> read.server(key))
        .filter(text -> !text.isEmpty()).map(MachineLayout.SYSTEM.root()::resolve));
  }
}

package dev.keelson.setup.reset;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.program.NodeReset;
import dev.keelson.orchestrator.operations.backup.BackupState;
import dev.keelson.orchestrator.operations.files.FileRoutes;
import dev.keelson.setup.config.DataGuard;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Deletes data, keys and configuration. The default directories are Keelson's own. One that the configuration names
 * may be shared with anything, so it loses only the entries that Keelson creates.
 *
 * @param notices gets a sentence for each directory that is not empty afterwards
 */
record DataDirectories(MachineLayout layout, OwnedFiles files, Consumer<String> notices) {
  private static final List<String> SERVER_ENTRIES =
      List.of("member", "member.discarded", "fixtures", "restoring", DataGuard.FINGERPRINT, BackupState.IDENTITY,
          FileRoutes.DIRECTORY, Installation.IMAGE_SCRATCH);
  /** Directories that may be on a disk of their own, and hold no data of users. */
  private static final List<String> MOUNTABLE = List.of("member", "containerd", "pods");
  /** The names of key files, including the temporary files that a killed process leaves. */
  private static final Pattern KEYS = Pattern.compile("((ca|apiserver|peer|front-proxy-ca|front-proxy-client)"
      + "(-next|-previous|-cross)?\\.(crt|key)|sa(-next|-previous)?\\.(key|pub)|encryption-config\\.yaml"
      + "|keys-generation|\\.pending-keys|(admin|controller-manager|scheduler)\\.conf|server-token|initial-node-token"
      + "|node-token|apiserver\\.san|join-state\\.json|lock-outs\\.json|\\.lock)(\\.new)?");
  /** Ratis names the directory of a log after the group's UUID. */
  private static final Pattern LOG = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  /** The directories that a restore or a join has moved aside. They contain the cluster's keys. */
  private static final Pattern REPLACED = Pattern.compile("replaced-\\d{8}-\\d{6}(-\\d+)?");

  void deleteServer(Installation installation) throws IOException {
    var data = installation.serverData();
    var certDir = installation.certDir();
    if (Files.exists(data.resolve("member")) && !Files.exists(certDir) && !Files.exists(layout.config())) {
      reportLeftovers(data); // a server would have keys, so this is the member of a plain etcd
      return;
    }
    if (installation.walDirectory().isPresent()) {
      files.deleteEntries(installation.walDirectory().get(), entry -> matches(LOG, entry) || matches(REPLACED, entry)
          || entry.endsWith("ratis") || (entry.endsWith("member") && Files.isRegularFile(entry)));
    }
    for (var entry : OwnedFiles.entries(data)) {
      if (matches(REPLACED, entry)) {
        files.delete(entry);
      }
    }
    deleteEntries(data, SERVER_ENTRIES);
    files.deleteIfEmpty(data.resolve("manifests"));
    if (Files.isRegularFile(installation.adminKubeconfig(), LinkOption.NOFOLLOW_LINKS)) {
      files.delete(installation.adminKubeconfig());
    }
    for (var keys : List.of(certDir.resolve("etcd"), certDir)) {
      if (!Files.isSymbolicLink(keys) || !keys.startsWith(data)) {
        files.deleteEntries(keys, entry -> matches(KEYS, entry));
      }
    }
    finish(data, layout.serverData());
  }

  void deleteAgent(Path data) throws IOException {
    // Without the lock, no agent has run there; "keelson init" may have stored credentials and nothing else.
    boolean used = data.equals(layout.agentData()) || Files.exists(data.resolve("lock"));
    deleteEntries(data, List.of(DataGuard.FINGERPRINT));
    deleteEntries(data, used ? NodeReset.DATA_ENTRIES : List.of());
    if (!used) {
      files.deleteEntries(data.resolve("pki"), entry -> entry.toString().endsWith(".kubeconfig"));
    }
    finish(data, layout.agentData());
  }

  private void deleteEntries(Path directory, List<String> names) throws IOException {
    for (var name : Files.isDirectory(directory) ? names : List.<String>of()) {
      var temporary = directory.resolve(name + ".new");
      if (Files.isRegularFile(temporary, LinkOption.NOFOLLOW_LINKS)) {
        files.delete(temporary);
      }
      var entry = directory.resolve(name);
      if (MOUNTABLE.contains(name) && files.isMountPoint(entry)) {
        files.deleteEntries(entry, _ -> true);
      } else {
        files.delete(entry);
      }
    }
  }

  private void finish(Path directory, Path defaultDirectory) throws IOException {
    // The runbook keeps members of a plain etcd below the server's default directory.
    boolean own = directory.equals(defaultDirectory) && !Files.isSymbolicLink(directory);
    files.deleteEntries(directory, entry -> own
        && !Files.isDirectory(entry.resolve("member"), LinkOption.NOFOLLOW_LINKS));
    reportLeftovers(directory);
  }

  /** The main file goes last: it names the other directories, in case the command has to run again. */
  void deleteConfiguration() throws IOException {
    for (var program : Program.values()) {
      var marker = DataGuard.marker(layout.config(), program);
      files.delete(Path.of(marker + ".new"));
      files.delete(marker);
    }
    for (var path : List.of(layout.registries(), Path.of(layout.config() + ".new"), layout.dropIns(),
        layout.config())) {
      files.delete(path);
    }
    files.deleteIfEmpty(layout.configDirectory());
    reportLeftovers(layout.configDirectory());
  }

  private void reportLeftovers(Path directory) throws IOException {
    var left = OwnedFiles.entries(directory).stream().filter(entry -> !entry.endsWith("lost+found")).toList();
    if (!left.isEmpty()) {
      notices.accept("Kept " + left.getFirst() + (left.size() > 1 ? " and " + (left.size() - 1) + " more" : "")
          + ": mounted, or not created by Keelson.");
    }
  }

  private static boolean matches(Pattern pattern, Path entry) {
    return pattern.matcher(entry.getFileName().toString()).matches();
  }
}

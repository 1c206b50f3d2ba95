package dev.keelson.setup.install;

import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.NamedFiles;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.setup.config.Keys;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.config.Setting;
import dev.keelson.setup.config.Value;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The configuration of a restored server: the cluster's settings from the backup, and this machine's own name,
 * addresses and directories. It changes no file.
 *
 * @param own the machine's configuration
 */
record RestoredConfig(MachineConfig own, Request request) {
  private static final Pattern MACHINE_KEYS = Pattern.compile("join|name|node-name|node-ip|provider-id|write-kubeconfig"
      + "|(advertise|bind|healthz-bind)-address|(data|wal|cert)-dir|(listen|advertise)-.*-urls|initial-.*|discovery.*"
      + "|node-external-ip|witness|force-new-cluster|replace-cluster-.*");

  /** The agent settings that are the same in the whole cluster. All others belong to the machine. */
  private static final Set<String> SHARED_AGENT_KEYS = Set.of("cluster-dns", "cluster-domain");

  private static final String MAIN = "config.yaml";
  private static final String NAMES = "tls-san";
  private static final String ENCRYPTION = "encryption-provider-config";

  /** Removes the server's join ticket, because the server now founds the cluster. */
  MachineConfig withoutJoin() {
    return own.inMainFile(Program.SERVER, Keys.JOIN).map(own::without).orElse(own);
  }

  /**
   * Returns the configuration with the settings of a backup.
   *
   * @param pki this machine's certificate directory
   * @param replacesCluster whether the machine's settings are those of another cluster
   */
  MachineConfig with(Contents backup, Path pki, boolean replacesCluster) throws IOException {
    var texts = new ArrayList<>(List.of(new TextFile("the backup's " + MAIN, backup.config().getOrDefault(MAIN, ""))));
    new TreeMap<>(backup.config()).entrySet().stream().filter(file -> !file.getKey().equals(MAIN))
        .forEach(file -> texts.add(new TextFile("the backup's " + file.getKey(), file.getValue())));
    var saved = MachineConfig.parse(texts);
    var savedPki = MachineFiles.of(MachineLayout.SYSTEM, saved).pki();
    var config = withoutJoin();
    var settings = new ArrayList<Setting>();
    for (var program : Program.values()) {
      for (var value : replacesCluster ? own.values(program).values() : List.<Value>of()) {
        var written = config.inMainFile(program, value.key().name());
        config = written.isPresent() && isShared(program, value) ? config.without(written.get()) : config;
      }
      for (var value : saved.values(program).values()) {
        if (isShared(program, value) || (Identity.fromConfig(own).isEmpty() && isPortable(value))) {
          var section = config.inMainFile(program, value.key().name()).map(Setting::section)
              .orElse(Optional.of(program));
          settings.add(new Setting(section, value.key(), false, value.items().stream()
              .map(item -> value.key().isPath() && Path.of(item).startsWith(savedPki)
                  ? pki.resolve(savedPki.relativize(Path.of(item))).toString() : item).toList()));
        }
      }
    }
    return config.with(ConfigPlan.HEADER, settings);
  }

  private boolean isPortable(Value value) {
    return !MACHINE_KEYS.matcher(value.key().name()).matches() && !request.flags().containsKey(value.key().name());
  }

  private boolean isShared(Program program, Value value) {
    return isPortable(value) && (program == Program.SERVER || SHARED_AGENT_KEYS.contains(value.key().name()));
  }

  /** Sets tls-san from the names file, the only place where a joined server has the names that it inherited. */
  static MachineConfig withNames(MachineConfig config, String namesFile) {
    var names = namesFile.lines().filter(line -> !line.isBlank()).toList();
    return names.isEmpty() || config.server(NAMES).isPresent() ? config : config.with(ConfigPlan.HEADER, List.of(
        new Setting(Optional.of(Program.SERVER), Keys.find(Program.SERVER, NAMES).orElseThrow(), false, names)));
  }

  /** Throws a UserError if the server could not start with the files of this machine and of the backup. */
  void checkFiles(MachineConfig config, Path pki, Contents backup) throws IOException {
    var saved = new HashMap<Path, String>();
    List.of(backup.keys(), backup.named())
        .forEach(files -> files.forEach((name, text) -> saved.put(pki.resolve(name), text)));
    for (var program : Program.values()) {
      for (var value : config.values(program).values()) {
        var name = value.key().name();
        for (var item : value.key().isPath() && NamedFiles.isInput(name) ? value.items() : List.<String>of()) {
          if (Files.notExists(Path.of(item)) && !saved.containsKey(Path.of(item).normalize())) {
            throw new UserError("the cluster's setting " + name + " names " + item + ", which is neither in the backup"
                + " nor on this machine: copy it there, or give its path with --" + name);
          }
        }
      }
    }
    var keys = config.server(ENCRYPTION).map(Path::of).map(Path::normalize).filter(Files::exists)
        .filter(file -> !file.equals(pki.resolve(SharedKeyFiles.ENCRYPTION)));
    if (keys.isPresent() && request.flag(ENCRYPTION).isEmpty()
        && !saved.containsValue(TextFile.read(keys.get()).text())) {
      boolean isSaved = saved.containsKey(keys.get());
      throw new UserError(keys.get() + (isSaved ? " has changed since" : " was not in use at") + " the backup, and may"
          + " lack the keys of its objects: " + (isSaved ? "rename the file" : "remove the setting " + ENCRYPTION)
          + " to get the backup's, or keep it with --" + ENCRYPTION + "=" + keys.get());
    }
  }
}

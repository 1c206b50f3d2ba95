package dev.keelson.setup.status;

import dev.keelson.agent.linux.MachineProcesses;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.node.join.Membership;
import dev.keelson.base.Product;
import dev.keelson.base.TextFile;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.operations.witness.ApiUrlFile;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The directories of this machine's server and agent. Neither has to exist.
 *
 * @param walDirectory the value of {@code --wal-dir}
 */
public record Installation(
    Path serverData, Path certDir, Optional<Path> walDirectory, Path adminKubeconfig, Path agentData) {
  /** The directory in the server's data in which {@code keelson images load} unpacks archives. */
  public static final String IMAGE_SCRATCH = "image-loading";

  private static final Pattern PATH_LINE = Pattern.compile("(\\s*)([a-z-]+): +[\"']?(/[^\"'#]*?)[\"']?\\s*(#.*)?");

  /** Reads the paths from the configuration file. Throws a UserError if it is invalid. */
  public static Installation read(MachineLayout layout) {
    var config = MachineConfig.read(layout);
    return of(layout, config::server, config.agent("data-dir"));
  }

  /** Extracts the paths from the readable lines of an invalid configuration, and uses defaults for the rest. */
  public static Installation salvage(MachineLayout layout) throws IOException {
    var paths = new HashMap<String, String>();
    var files = new ArrayList<>(List.of(layout.config()));
    OwnedFiles.entries(layout.dropIns()).stream().filter(file -> file.toString().matches(".*/[^./][^/]*\\.ya?ml"))
        .forEach(files::add);
    for (var file : files) {
      var section = "";
      for (var line : Files.isRegularFile(file) ? TextFile.textIfExists(file).lines().toList() : List.<String>of()) {
        var setting = PATH_LINE.matcher(line);
        if (setting.matches()) {
          paths.put((setting.group(1).isEmpty() ? "server" : section) + " " + setting.group(2), setting.group(3));
        } else if (line.matches("\\w.*")) {
          section = line.replaceFirst(":.*", "");
        }
      }
    }
    return of(layout, key -> Optional.ofNullable(paths.get("server " + key)),
        Optional.ofNullable(paths.get("agent data-dir")));
  }

  private static Installation of(
      MachineLayout layout, Function<String, Optional<String>> server, Optional<String> agentData) {
    // The units run in the root directory, so relative paths begin there.
    Function<String, Optional<Path>> path = key -> server.apply(key).filter(text -> !text.isEmpty())
        .map(layout.root()::resolve);
    var data = path.apply("data-dir").orElse(layout.serverData());
    var certDir = path.apply("cert-dir").orElse(data.resolve("pki"));
    return new Installation(data, certDir, path.apply("wal-dir"),
        path.apply("write-kubeconfig").orElse(certDir.resolve("admin.conf")),
        agentData.map(layout.root()::resolve).orElse(layout.agentData()));
  }

  public static boolean isRoot() throws IOException {
    return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
  }

  /** The node's credentials. The name matters only for joining. */
  public Membership membership() {
    return new Membership(agentData.resolve("pki"), "", SystemTime.CLOCK);
  }

  /** The URLs of the servers that the agent or the witness knows; none before a join, or with damaged files. */
  public List<String> knownServers() {
    try {
      return membership().kubeconfigs().isEmpty() ? ApiUrlFile.read(serverData) : membership().servers();
    } catch (IOException damaged) {
      return List.of();
    }
  }

  /** The processes of {@code keelson server} or {@code keelson agent} that hold this lock of a data directory. */
  public static List<ProcessHandle> lockHolders(Path lock) {
    return MachineProcesses.find(words -> words.contains(Product.MAIN_CLASS)).stream()
        .filter(process -> MachineProcesses.hasOpen(process, lock)).toList();
  }

  public boolean isAgentRunning() {
    return !lockHolders(agentData.resolve("lock")).isEmpty();
  }
}

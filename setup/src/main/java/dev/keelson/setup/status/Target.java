package dev.keelson.setup.status;

import dev.keelson.base.UserError;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The cluster that a command works on. */
public sealed interface Target {
  /**
   * A cluster that is reached with these files of an administrator.
   *
   * @param problems the problems that are known without querying the cluster
   */
  record Kubeconfigs(List<Path> files, List<String> problems) implements Target {
    public static Kubeconfigs of(Path file) {
      return new Kubeconfigs(List.of(file), List.of());
    }
  }

  /** This machine is a server or a witness. */
  record Server(Installation installation) implements Target {
    public Servers open(Duration timeout) throws IOException {
      return Servers.of(List.of(installation.adminKubeconfig()), installation.knownServers(), timeout);
    }
  }

  /** This machine is only a node, and has no administrator's credentials. */
  record Node(Installation installation) implements Target {}

  /**
   * Connects as an administrator. On a machine that is only a node, it uses the variable KUBECONFIG.
   *
   * @param consequence completes the error "this machine is not a server, so it"
   */
  default Servers connect(String consequence) throws IOException {
    return switch (this) {
      case Kubeconfigs cluster -> Servers.of(cluster.files(), List.of(), Servers.LONG_TIMEOUT);
      case Server server -> server.open(Servers.LONG_TIMEOUT);
      case Node _ -> fromEnvironment(System.getenv())
          .orElseThrow(() -> new UserError("this machine is not a server, so it " + consequence
              + "; run the command on a server, or give --kubeconfig"))
          .connect(consequence);
    };
  }

  /** This machine's installation, or else the local cluster, or else the first file of KUBECONFIG. */
  static Target find(MachineLayout layout, Supplier<Optional<Kubeconfigs>> local, Map<String, String> environment)
      throws IOException {
    boolean hidden = Stream.of(layout.config(), layout.serverData(), layout.pki(), layout.agentPki())
        .anyMatch(path -> Files.exists(path) && !Files.isReadable(path));
    if (!hidden) {
      var installation = Installation.read(layout);
      if (Files.exists(installation.adminKubeconfig())) {
        return new Server(installation);
      }
      if (!installation.membership().kubeconfigs().isEmpty()) {
        return new Node(installation);
      }
    }
    var cluster = local.get();
    if (cluster.isPresent() && cluster.get().files().stream().allMatch(Files::isReadable)) {
      return cluster.get();
    }
    boolean denied = hidden || cluster.stream().flatMap(each -> each.files().stream())
        .anyMatch(file -> !Files.notExists(file) && !Files.isReadable(file));
    return fromEnvironment(environment).orElseThrow(() -> new UserError(notFoundMessage(denied, layout)));
  }

  /** The first file of KUBECONFIG that exists, or else its first, so that the error names it. */
  static Optional<Target> fromEnvironment(Map<String, String> environment) {
    var files = Stream.of(environment.getOrDefault("KUBECONFIG", "").split(":", -1)).filter(name -> !name.isEmpty())
        .map(Path::of).toList();
    return files.stream().filter(Files::exists).findFirst().or(() -> files.stream().findFirst())
        .map(Kubeconfigs::of);
  }

  private static String notFoundMessage(boolean hidden, MachineLayout layout) {
    if (hidden) {
      return "only root can read the credentials on this machine; run the command with sudo, or give --kubeconfig";
    }
    return Files.exists(layout.config())
        ? "this machine has not finished joining a cluster; run \"keelson init\" or \"keelson join\" again, or see"
            + " \"journalctl -u keelson-server -u keelson-agent\""
        : "there is no cluster on this machine; create one with \"keelson init\", \"keelson join\" or"
            + " \"keelson up\", or give --kubeconfig";
  }
}

package dev.keelson.localcluster.lab;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.localcluster.command.UpCommand;
import dev.keelson.localcluster.kubeconfig.LabKubeconfig;
import dev.keelson.localcluster.machine.Account;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The flags with which {@code keelson lab} and {@code minikube start} start the cluster. */
final class StartFlags {
  @Option(names = {"-n", "--nodes"}, paramLabel = "1|3", description = "Number of nodes of a new cluster (default: 3).")
  private @Nullable String nodes;

  @Option(names = "--egress", arity = "0..1", paramLabel = "true|false",
      description = "Give nodes and pods access to external networks, by enabling IPv4 forwarding and masquerading on"
          + " this machine (default: false).")
  private @Nullable Boolean egress;

  boolean isEmpty() {
    return nodes == null && egress == null;
  }

  /** The arguments of {@code keelson up}. The cluster remembers all other settings. */
  List<String> upArguments(Path directory) {
    var flags = new ArrayList<>(List.of(
        "--dir=" + directory, "--proxy-mode=iptables", "--classic-names=true", "--list-removed-versions=true"));
    if (nodes != null) {
      flags.add("--nodes=" + nodes);
    }
    if (egress != null) {
      flags.add("--egress=" + egress);
    }
    return flags;
  }

  /** Starts what is not running yet. Changes no kubeconfig but the lab's. */
  void start(Path directory, PrintWriter progress) throws IOException {
    if (!Account.isRoot()) {
      throw new UserError("only root can create nodes: open the lab with \"sudo keelson lab\"");
    }
    if (LocalCluster.find(Optional.of(directory)).filter(cluster -> !cluster.hasContainers()).isPresent()) {
      throw new UserError("the cluster in " + directory + " has only hollow nodes, which run no containers: switch to"
          + " real ones with \"sudo keelson up --hollow=0\", or choose another directory with --dir");
    }
    var up = CommandLine.populateCommand(new UpCommand(), upArguments(directory).toArray(String[]::new));
    LabKubeconfig.write(up.startWithoutContext(progress));
    new ClusterApi(LocalCluster.find(Optional.of(directory)).orElseThrow()).createAdminUser();
  }
}

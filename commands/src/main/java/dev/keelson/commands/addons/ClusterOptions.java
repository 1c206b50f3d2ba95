package dev.keelson.commands.addons;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.DirectoryOption;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that select a cluster. */
public final class ClusterOptions {
  @Option(names = "--kubeconfig", paramLabel = "FILE", description = "Path to a kubeconfig file.")
  private @Nullable Path kubeconfig;

  @Mixin
  private DirectoryOption directory = new DirectoryOption();

  public int flagsGiven() {
    return (kubeconfig == null ? 0 : 1) + (directory.given().isPresent() ? 1 : 0);
  }

  /** KUBECONFIG comes before this machine's cluster, so that an add-on goes where the user's kubectl looks for it. */
  public Path kubeconfig(MachineLayout machine, Map<String, String> environment) throws IOException {
    if (kubeconfig != null) {
      return kubeconfig;
    }
    var named = Target.fromEnvironment(environment);
    if (directory.given().isPresent() || (named.isEmpty() && !environment.getOrDefault("KEELSON_RUN", "").isEmpty())) {
      return directory.require().kubeconfig();
    }
    return switch (named.isPresent() ? named.get() : Target.find(machine, this::localCluster, environment)) {
      case Target.Kubeconfigs cluster -> cluster.files().getFirst();
      case Target.Server server -> server.installation().adminKubeconfig();
      case Target.Node _ -> throw new UserError("this machine is not a server, so it has no administrator's"
          + " credentials; run the command on a server, or give --kubeconfig");
    };
  }

  private Optional<Target.Kubeconfigs> localCluster() {
    return directory.find().map(LocalCluster::kubeconfig).map(Target.Kubeconfigs::of);
  }
}

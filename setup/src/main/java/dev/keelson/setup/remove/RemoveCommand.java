package dev.keelson.setup.remove;

import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Servers;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code keelson remove}. */
@Command(
    name = "remove",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Removes a machine from the cluster, whether it is running or not.",
        "Evicts its pods, deletes its Node object and, for a server, removes its member from the store. It is safe to"
            + " run it again."
    },
    footer = {"", "Example: sudo keelson remove worker-3"})
public final class RemoveCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", description = "Name of the node or member, or the member ID.")
  private String name = "";

  @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "2m", converter = DurationConverter.class,
      description = "How long to wait for the pods to stop (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  @Option(names = "--force",
      description = "Ignore PodDisruptionBudgets, and continue after the timeout. A removal that would break the quorum"
          + " is still refused.")
  private boolean force;

  @Option(names = "--kubeconfig", paramLabel = "FILE",
      description = "Path to an administrator's kubeconfig file (default: that of this server, or else $KUBECONFIG).")
  private @Nullable Path kubeconfig;

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (var servers = open(kubeconfig != null
        ? Target.Kubeconfigs.of(kubeconfig) : Target.find(MachineLayout.SYSTEM, Optional::empty, System.getenv()))) {
      boolean found = new Removal(servers, SystemTime.CLOCK, System.out::println).remove(name, timeout, force);
      System.out.println(name + (found ? " is no longer part of the cluster." : " was already removed.")
          + " If the machine still exists, run \"sudo keelson reset\" on it; it can then join again.");
    }
    return 0;
  }

  private static Servers open(Target target) throws IOException {
    return switch (target) {
      case Target.Kubeconfigs cluster -> Servers.of(cluster.files(), List.of(), Servers.PATIENT);
      case Target.Server server -> server.open(Servers.PATIENT);
      case Target.Node _ -> open(Target.named(System.getenv()).orElseThrow(() -> new UserError("this machine is not a"
          + " server, so it cannot remove machines; run the command on a server, or give --kubeconfig")));
    };
  }
}

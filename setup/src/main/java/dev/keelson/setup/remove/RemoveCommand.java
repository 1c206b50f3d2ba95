package dev.keelson.setup.remove;

import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.machine.Terminal;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code keelson remove}: removes a machine from its cluster. */
@Command(
    name = "remove",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Removes a machine from the cluster, whether it is running or not.",
        "Offers to move its local volumes, evicts its pods, deletes its Node object and, for a server, removes its"
            + " member from the store. It is safe to run it again."
    },
    footer = {"", "Example: sudo keelson remove worker-3"})
public final class RemoveCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", description = "Name of the node or member, or the member ID.")
  private String name = "";

  @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "2m", converter = DurationConverter.class,
      description = "How long to wait for the pods to stop (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  @Option(names = "--force",
      description = "Ignore PodDisruptionBudgets and replicated volumes without a second copy, and continue after the"
          + " timeout. A removal that would break the quorum is still refused.")
  private boolean force;

  @Option(names = "--lost",
      description = "The machine is lost or stolen: revoke its credentials and all node tokens at once, and wait for no"
          + " pod. This also works for a name that has no Node.")
  private boolean lost;

  @Option(names = "--move-volumes", paramLabel = "NODE", arity = "0..1", preprocessor = AttachedOnly.class,
      description = "First move the local volumes to this node, or to any nodes with room (default: ask in a terminal,"
          + " and otherwise leave them).")
  private @Nullable String moveTo;

  @Option(names = "--leave-volumes", description = "Leave the data of the local volumes on the machine.")
  private boolean leavesVolumes;

  @Option(names = "--kubeconfig", paramLabel = "FILE",
      description = "Path to an administrator's kubeconfig file (default: that of this server, or else $KUBECONFIG).")
  private @Nullable Path kubeconfig;

  /** In "--move-volumes worker-3", the name is that of the machine to remove. */
  static final class AttachedOnly implements IParameterPreprocessor {
    @Override
    public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      if (!"=".equals(info.get("separator"))) {
        words.push("");
      }
      return false;
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (moveTo != null && leavesVolumes) {
      throw new UserError("volumes are either moved or left: remove --move-volumes or --leave-volumes");
    }
    if (moveTo != null && lost) {
      throw new UserError("the volumes of a lost machine cannot be moved: remove --move-volumes, and restore them");
    }
    var target = kubeconfig != null
        ? Target.Kubeconfigs.of(kubeconfig) : Target.find(MachineLayout.SYSTEM, Optional::empty, System.getenv());
    try (var servers = target.connect("cannot remove machines")) {
      boolean found = new Removal(servers, SystemTime.CLOCK, System.out::println)
          .remove(name, timeout, force, lost, this::volumeTarget);
      var absent = lost ? " was not part of the cluster; check its name." : " was already removed.";
      System.out.println(name + (found ? " is no longer part of the cluster." : absent)
          + " If the machine still exists, run \"sudo keelson reset\" on it; it can then join again.");
    }
    return 0;
  }

  private Optional<String> volumeTarget(boolean canMove) throws IOException {
    if (moveTo != null || leavesVolumes || !Terminal.isInteractive()) {
      return Optional.ofNullable(moveTo);
    }
    var answer = Terminal.ask(canMove ? "Move the volumes to other nodes, or leave their data behind? [move/leave] "
        : "The node is not Ready, so its volumes cannot be moved. Type \"leave\" to leave their data behind: ");
    return switch (answer.toLowerCase(Locale.ROOT)) {
      case "m", "move" -> Optional.of("");
      case "l", "leave" -> Optional.empty();
      default -> throw new UserError("nothing was changed; give --move-volumes or --leave-volumes");
    };
  }
}

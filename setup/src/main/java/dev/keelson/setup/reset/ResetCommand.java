package dev.keelson.setup.reset;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.machine.MachineLock;
import dev.keelson.setup.machine.Systemctl;
import dev.keelson.setup.machine.Terminal;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code keelson reset}: stops Keelson on this machine, and deletes its pods, data and configuration. */
@Command(
    name = "reset",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Stops Keelson on this machine and deletes its pods, data and configuration.",
        "A server first leaves its cluster. Local volumes are deleted. hostPath directories, the installed package and"
            + " a local cluster created by \"keelson up\" are kept."
    })
public final class ResetCommand implements Callable<Integer> {
  @Option(names = {"-y", "--yes", "-f", "--force"},
      description = "Do not ask for confirmation. Without a terminal, the command never asks.")
  private boolean confirmed;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!Installation.isRoot()) {
      throw new UserError("only root can reset a machine; run \"sudo keelson reset\"");
    }
    var layout = MachineLayout.SYSTEM;
    try (var _ = MachineLock.acquire(layout, () -> System.out.println("Waiting for another keelson command"))) {
      var reset = new Reset(layout, new Systemctl(), installation(layout), System.out::println);
      if (!reset.isNeeded()) {
        System.out.println("Nothing to reset: this machine is neither a server nor a node.");
        return 0;
      }
      if (!confirmed && Terminal.isInteractive()) {
        confirm(reset);
      }
      try {
        reset.run();
      } catch (IOException failed) {
        throw new UserError(Causes.of(failed).replace('\n', ' ') + "; then run \"keelson reset\" again", failed);
      }
    }
    System.out.println("This machine is reset.");
    return 0;
  }

  private static Installation installation(MachineLayout layout) throws IOException {
    try {
      return Installation.read(layout);
    } catch (UserError broken) {
      System.out.println("Ignoring an error in the configuration: " + broken.getMessage());
      return Installation.salvage(layout);
    }
  }

  private static void confirm(Reset reset) throws IOException {
    var answer = Terminal.ask("This stops all pods on this machine, and deletes its local volumes, its copies of"
        + " replicated ones, and Keelson's files in "
        + reset.directories().stream().map(Path::toString).collect(Collectors.joining(", "))
        + ".\nIf it is the last server, the cluster is lost. Continue? [y/N] ");
    if (!answer.matches("(?i)y|yes")) {
      throw new UserError("nothing was changed; answer \"y\", or give --yes");
    }
  }
}

package dev.keelson.localcluster.command;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.DirectoryOption;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson ip}: prints the address of a node of the local cluster. */
@Command(
    name = "ip",
    mixinStandardHelpOptions = true,
    description = "Prints the IP address of a node of the local cluster.",
    footer = {"", "Example: curl http://$(keelson ip node2):30080"})
public final class IpCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "NODE", arity = "0..1", description = "Name or number of the node (default: node1).")
  private String name = "node1";

  @Mixin
  private final DirectoryOption directory = new DirectoryOption();

  @Override
  public Integer call() {
    var node = NodeChoice.of(directory.require(), name, "");
    if (!node.isRunning()) {
      throw new UserError(node.name() + " is not running: start it with \"sudo keelson up\"");
    }
    requireNonNull(spec).commandLine().getOut().println(node.address());
    return 0;
  }
}

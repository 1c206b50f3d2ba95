package dev.keelson.localcluster.command;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.DirectoryOption;
import dev.keelson.localcluster.machine.Account;
import dev.keelson.localcluster.machine.Exec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson ssh}: runs a shell or a command in a node of the local cluster. */
@Command(
    name = "ssh",
    mixinStandardHelpOptions = true,
    customSynopsis = "keelson ssh [--dir=DIRECTORY] [NODE] [-- COMMAND...]",
    description = {
        "Opens a root shell, or runs a command, in a node of the local cluster.",
        "A command that is a single argument is run by sh, so it may contain pipes."
    },
    footer = {"", "Example: sudo keelson ssh node2 -- ctr images ls"})
public final class SshCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "NODE", description = "Name or number of the node (default: node1).")
  private List<String> words = new ArrayList<>();

  @Mixin
  private final DirectoryOption directory = new DirectoryOption();

  @Override
  public Integer call() {
    // picocli drops the "--", and replaces a word such as @FILE by the content of that file.
    var typed = requireNonNull(spec).root().commandLine().getParseResult().originalArgs();
    int dashes = typed.indexOf("--");
    var after = dashes < 0 ? List.<String>of() : typed.subList(dashes + 1, typed.size());
    var expanded = spec.root().commandLine().getParseResult().expandedArgs();
    var before = words.subList(0, words.size() - (dashes < 0 ? 0 : expanded.size() - expanded.indexOf("--") - 1));
    var cluster = directory.require();
    var node = NodeChoice.of(cluster, before.isEmpty() ? "node1" : before.getFirst(), ", and put a command after --");
    if (!node.isRunning()) {
      throw new UserError(node.name() + " is not running: start it with \"sudo keelson up\"");
    }
    if (!Account.isRoot()) {
      throw new UserError("only root can enter a node: run this command with sudo");
    }
    var command = Stream.concat(before.stream().skip(1), after.stream()).toList();
    Exec.replaceProcess(cluster.commandIn(node, command.size() == 1 ? List.of("sh", "-c", command.getFirst())
        : command));
    return 1;
  }
}

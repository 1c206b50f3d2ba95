package dev.keelson.dist;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson help [COMMAND]}: the same as {@code --help}. */
@Command(name = "help", mixinStandardHelpOptions = true, description = "Shows the help of a command.")
final class HelpCommand implements Runnable {
  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "COMMAND", description = "Name of the command (default: list all commands).")
  private List<String> names = List.of();

  @Override
  public void run() {
    var command = requireNonNull(spec).root().commandLine();
    for (var name : names) {
      var next = command.getSubcommands().get(name);
      if (next == null) {
        throw new ParameterException(command, UsageErrors.unknown(command, name));
      }
      command = next;
    }
    command.usage(command.getOut());
  }
}

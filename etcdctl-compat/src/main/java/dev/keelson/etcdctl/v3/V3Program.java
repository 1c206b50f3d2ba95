package dev.keelson.etcdctl.v3;

import dev.keelson.base.GoQuote;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.CommandLineReader;
import dev.keelson.etcdctl.command.CommandPath;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.command.UsageException;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.v3.client.ClassPreloader;
import dev.keelson.etcdctl.v3.session.GlobalFlags;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.ArrayList;
import java.util.List;

/** Finds and runs a v3 command on the main thread, and converts its failure to a message and an exit code. */
public final class V3Program {
  private V3Program() {}

  /** Runs one command and returns its exit code. */
  public static int run(List<String> arguments, Terminal terminal) {
    ClassPreloader.begin();
    try {
      return dispatch(arguments, terminal);
    } catch (Failure failure) {
      if (!failure.text().isEmpty()) {
        terminal.printError("Error: " + failure.text());
      }
      return failure.exitCode();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    } catch (Exception fault) {
      terminal.printError("Error: " + fault);
      return ExitCode.ERROR;
    }
  }

  private static int dispatch(List<String> arguments, Terminal terminal) throws Exception {
    var path = CommandPath.find(arguments, GlobalFlags.ALL, CommandTable::complete);
    var name = String.join(" ", path.names());
    var command = CommandTable.find(name);
    return command == null ? printHelp(name, path, terminal) : execute(command, path.rest(), terminal);
  }

  private static int execute(Command<Session> command, List<String> rest, Terminal terminal) throws Exception {
    try {
      var read = new CommandLineReader(flags(command.flags())).read(rest);
      if (read.bool("help")) {
        new HelpPrinter(terminal.out()).command(command);
        return ExitCode.SUCCESS;
      }
      try (var session = new Session(terminal, read)) {
        command.action().run(session);
      }
      return ExitCode.SUCCESS;
    } catch (UsageException invalid) {
      return reportUsageError(invalid, () -> new HelpPrinter(terminal.out()).command(command), terminal);
    }
  }

  private static List<Flag> flags(List<Flag> own) {
    var flags = new ArrayList<>(GlobalFlags.ALL);
    flags.addAll(own);
    flags.add(GlobalFlags.HELP);
    return flags;
  }

  /** Prints help for a command line that names no command, or reports an unknown command. */
  private static int printHelp(String group, CommandPath path, Terminal terminal) throws Exception {
    var help = new HelpPrinter(terminal.out());
    try {
      var words = new CommandLineReader(flags(List.of())).read(path.rest()).words();
      if (!group.isEmpty()) {
        help.group(group);
        return ExitCode.SUCCESS;
      }
      if (words.isEmpty()) {
        help.root();
        return ExitCode.SUCCESS;
      }
      return switch (words.getFirst()) {
        case "help" -> helpFor(words.subList(1, words.size()), terminal);
        case "options" -> {
          help.options();
          yield ExitCode.SUCCESS;
        }
        default -> unknown(path, terminal);
      };
    } catch (UsageException invalid) {
      return reportUsageError(invalid, group.isEmpty() ? help::root : () -> help.group(group), terminal);
    }
  }

  private static int helpFor(List<String> words, Terminal terminal) throws Exception {
    var arguments = new ArrayList<>(words);
    arguments.add("--help");
    return words.contains("help") ? dispatch(List.of(), terminal) : dispatch(arguments, terminal);
  }

  /** Prints the error before and after the help, because etcdctl and cobra each print it once. */
  private static int reportUsageError(UsageException invalid, Runnable helpPrinter, Terminal terminal) {
    terminal.printError("Error: " + invalid.text());
    helpPrinter.run();
    terminal.printError("");
    terminal.printError("Error: " + invalid.text());
    return ExitCode.ERROR;
  }

  private static int unknown(CommandPath path, Terminal terminal) {
    var word = path.firstWord(GlobalFlags.ALL);
    var similar = CommandTable.similarTo(word);
    var text = "unknown command " + GoQuote.quote(word) + " for \"etcdctl\""
        + (similar.isEmpty() ? "" : "\n\nDid you mean this?\n\t" + String.join("\n\t", similar) + "\n");
    terminal.printError("Error: " + text);
    terminal.printError("Run 'etcdctl --help' for usage.");
    terminal.printError("Error: " + text);
    return ExitCode.ERROR;
  }
}

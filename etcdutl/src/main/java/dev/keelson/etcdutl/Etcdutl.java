package dev.keelson.etcdutl;

import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.GoQuote;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.CommandLineReader;
import dev.keelson.etcdctl.command.CommandPath;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.command.UsageException;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.ProcessInputs;
import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.v3.session.GlobalFlags;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code etcdutl} program. */
public final class Etcdutl {
  /** The first word when etcdctl passes one of its commands on. */
  private static final String FOR_ETCDCTL = "--for-etcdctl";

  private static final Flag FORMAT =
      Flag.text("write-out", "simple", "output format: simple, table, json or fields").letter('w');

  private static final Flag TIMEOUT = Flag.duration(
      "timeout", "10s", "time to wait for a running etcd to release its database file (0: indefinitely)");
  private static final List<Command<Job>> COMMANDS =
      Stream.concat(DataCommands.all().stream(), SnapshotCommands.all().stream()).toList();

  private Etcdutl() {}

  public static void main(String[] arguments) {
    var terminal = Terminal.ofThisProcess();
    int code = terminal.run(() -> run(ProcessInputs.arguments(arguments), terminal));
    System.exit(code);
  }

  public static int run(List<String> arguments, Terminal terminal) {
    boolean forEtcdctl = !arguments.isEmpty() && arguments.getFirst().equals(FOR_ETCDCTL);
    var words = forEtcdctl ? arguments.subList(1, arguments.size()) : arguments;
    List<Flag> global = forEtcdctl ? GlobalFlags.ALL : List.of(FORMAT, TIMEOUT);
    var path = CommandPath.find(words, global, Etcdutl::complete);
    var name = String.join(" ", path.names());
    try {
      for (var command : COMMANDS) {
        if (command.path().equals(name)) {
          return execute(command, path, global, terminal, forEtcdctl);
        }
      }
      return printOverview(name, path.firstWord(global), terminal);
    } catch (Failure failure) {
      if (!failure.text().isEmpty()) {
        terminal.printError("Error: " + failure.text());
      }
      return failure.exitCode();
    } catch (NoSuchFileException missing) {
      terminal.printError("Error: stat " + missing.getFile() + ": no such file or directory");
      return ExitCode.ERROR;
    } catch (IOException | DirectoryException refused) {
      terminal.printError("Error: " + refused.getMessage());
      return ExitCode.ERROR;
    } catch (Exception fault) {
      terminal.printError("Error: " + fault);
      return ExitCode.ERROR;
    }
  }

  private static int execute(
      Command<Job> command, CommandPath path, List<Flag> global, Terminal terminal, boolean forEtcdctl)
      throws Exception {
    var flags = new ArrayList<>(global);
    flags.addAll(command.flags());
    flags.add(GlobalFlags.HELP);
    try {
      var read = new CommandLineReader(flags).read(path.rest());
      if (read.bool("help")) {
        usage(command, terminal);
      } else {
        command.action().run(new Job(read, terminal, forEtcdctl));
      }
      return ExitCode.SUCCESS;
    } catch (UsageException invalid) {
      terminal.printError("Error: " + invalid.text());
      usage(command, terminal);
      return ExitCode.ERROR;
    }
  }

  private static Optional<String> complete(List<String> words) {
    var prefix = String.join(" ", words);
    return COMMANDS.stream().map(Command::path)
        .filter(path -> path.equals(prefix) || path.startsWith(prefix + " "))
        .findFirst().map(_ -> words.getLast());
  }

  private static void usage(Command<Job> command, Terminal terminal) {
    var out = terminal.out();
    out.println("Usage:    etcdutl " + (command.path() + " " + command.takes()).strip());
    out.println("          " + command.summary());
    command.examples().forEach(example -> out.println("Example:  " + example));
    out.println("");
    Stream.concat(command.flags().stream(), Stream.of(FORMAT, TIMEOUT)).forEach(flag ->
        out.println("  " + "%-32s".formatted(flag.title()) + flag.help() + defaultOf(flag)));
  }

  private static String defaultOf(Flag flag) {
    return (flag.kind() == Flag.Kind.TEXT || flag.kind() == Flag.Kind.DURATION) && !flag.initial().isEmpty()
        ? " (default: " + flag.initial() + ")" : "";
  }

  private static int printOverview(String group, String word, Terminal terminal) {
    if (group.isEmpty() && !word.isEmpty() && !word.equals("help")) {
      terminal.printError("Error: unknown command " + GoQuote.quote(word) + " for \"etcdutl\"");
      terminal.printError("Run 'etcdutl --help' for usage.");
      return ExitCode.ERROR;
    }
    terminal.out().println("Usage:    etcdutl COMMAND");
    terminal.out().println("          Work directly on the snapshot files and data directories of Keelson and etcd\n");
    COMMANDS.stream().filter(command -> command.path().startsWith(group)).forEach(command ->
        terminal.out().println("  " + "%-18s".formatted(command.path()) + command.summary()));
    terminal.out().println("\nHelp:     etcdutl COMMAND --help");
    return ExitCode.SUCCESS;
  }
}

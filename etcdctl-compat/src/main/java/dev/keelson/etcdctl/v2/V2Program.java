package dev.keelson.etcdctl.v2;

import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.v2.client.ClientException;
import dev.keelson.etcdctl.v2.command.Command;
import dev.keelson.etcdctl.v2.command.CommandTable;
import dev.keelson.etcdctl.v2.command.ExitCode;
import dev.keelson.etcdctl.v2.command.Failures;
import dev.keelson.etcdctl.v2.command.GlobalFlags;
import dev.keelson.etcdctl.v2.command.Session;
import dev.keelson.etcdctl.v2.flag.Flag;
import dev.keelson.etcdctl.v2.flag.FlagException;
import dev.keelson.etcdctl.v2.flag.FlagReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The v2 command line: finds the command, runs it, and reports a failure. Runs on the main thread. */
public final class V2Program {
  /** The version of etcdctl that this program imitates. */
  private static final String VERSION = "3.4.23";

  private static final Flag HELP = Flag.bool("help h", "print this help");

  private final Terminal terminal;
  private final GlobalFlags global;

  private V2Program(Terminal terminal, GlobalFlags global) {
    this.terminal = terminal;
    this.global = global;
  }

  /** Runs one command and returns its exit code. */
  public static int run(List<String> arguments, Terminal terminal) {
    try {
      var flags = new FlagReader(GlobalFlags.FLAGS).read(arguments);
      return new V2Program(terminal, new GlobalFlags(flags, terminal.environment())).run(flags.words());
    } catch (FlagException invalid) {
      terminal.out().print("Incorrect Usage. " + invalid.text() + "\n\n" + Help.programHelp());
      terminal.printError(invalid.text());
      return ExitCode.BAD_ARGUMENTS;
    } catch (Failure failure) {
      if (!failure.text().isEmpty()) {
        terminal.printError(failure.text());
      }
      return failure.exitCode();
    }
  }

  private int run(List<String> words) {
    if (global.flags().bool("version")) {
      terminal.out().println("etcdctl version: " + VERSION + "\nAPI version: 2");
      return ExitCode.SUCCESS;
    }
    if (words.isEmpty() || global.flags().bool("help")) {
      return show(Help.programHelp());
    }
    var rest = words.subList(1, words.size());
    return switch (words.getFirst()) {
      case "help", "h" -> help(rest);
      case String group when !CommandTable.subcommands(group).isEmpty() -> runSubcommand(group, rest);
      case String name -> CommandTable.find(name).map(command -> run(command, rest)).orElseGet(() -> unknown(name));
    };
  }

  private int runSubcommand(String group, List<String> rest) {
    if (rest.isEmpty() || List.of("-h", "--help", "-help", "help", "h").contains(rest.getFirst())) {
      return show(Help.groupHelp(group));
    }
    var name = rest.getFirst();
    return CommandTable.find(group + " " + name)
        .map(command -> run(command, rest.subList(1, rest.size())))
        .orElseGet(() -> unknown(name));
  }

  private int help(List<String> rest) {
    if (rest.isEmpty()) {
      return show(Help.programHelp());
    }
    var name = rest.getFirst();
    if (!CommandTable.subcommands(name).isEmpty()) {
      return show(Help.groupHelp(name));
    }
    return CommandTable.find(name).map(command -> show(Help.of(command))).orElseGet(() -> unknown(name));
  }

  private int show(String help) {
    terminal.out().print(help);
    return ExitCode.SUCCESS;
  }

  private int unknown(String name) {
    terminal.printError("No help topic for '" + name + "'");
    return ExitCode.UNKNOWN_COMMAND;
  }

  private int run(Command command, List<String> arguments) {
    var known = new ArrayList<>(command.flags());
    known.add(HELP);
    var reader = new FlagReader(known);
    try {
      var flags = command.wraps() ? reader.readUntilDashes(arguments) : reader.read(reader.flagsFirst(arguments));
      if (flags.bool(HELP.name())) {
        return show(Help.of(command));
      }
      command.action().run(new Session(terminal, global, flags, new Random()));
      return ExitCode.SUCCESS;
    } catch (FlagException invalid) {
      terminal.out().print("Incorrect Usage: " + invalid.text() + "\n\n" + Help.of(command));
      terminal.printError(invalid.text());
      return ExitCode.BAD_ARGUMENTS;
    } catch (ClientException failed) {
      throw Failures.of(failed, ExitCode.SERVER_ERROR);
    } catch (IOException | InterruptedException broken) {
      throw new Failure(ExitCode.SERVER_ERROR, "Error:  " + broken.getMessage());
    }
  }
}

package dev.keelson.etcdctl.v3;

import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.terminal.Output;
import dev.keelson.etcdctl.v3.session.GlobalFlags;
import dev.keelson.etcdctl.v3.session.Session;

/** Prints the help of a command: a summary, an example, its flags. */
final class HelpPrinter {
  private static final int FLAG_WIDTH = 32;

  private final Output out;

  HelpPrinter(Output out) {
    this.out = out;
  }

  void root() {
    out.println("Usage:    etcdctl [flags] COMMAND");
    out.println("          Command-line client for etcd's v3 API; set ETCDCTL_API=2 for the v2 API\n");
    CommandTable.groups().forEach((first, more) ->
        out.println("  " + padded(first, 12) + (more.isEmpty() ? summary(first) : String.join(" | ", more))));
    out.println("");
    out.println("Example:  etcdctl put /colour/sky blue && etcdctl get --prefix /colour/");
    out.println("Help:     'etcdctl COMMAND --help' describes a command; 'etcdctl options' lists the global flags");
  }

  /** Prints the global flags. */
  void options() {
    out.println("Usage:    etcdctl [flags] COMMAND");
    out.println("          Global flags; each can also be set in the environment, such as ETCDCTL_DIAL_TIMEOUT=5s\n");
    GlobalFlags.ALL.forEach(this::flag);
  }

  void group(String group) {
    out.println("Usage:    etcdctl " + group + " COMMAND\n");
    CommandTable.PATHS.stream()
        .filter(path -> path.startsWith(group + " "))
        .forEach(path -> out.println("  " + padded(path.substring(group.length() + 1), FLAG_WIDTH) + summary(path)));
    out.println("");
    CommandTable.PATHS.stream()
        .filter(path -> path.startsWith(group + " "))
        .findFirst()
        .map(CommandTable::find)
        .ifPresent(this::examples);
  }

  void command(Command<Session> command) {
    out.println("Usage:    etcdctl " + (command.path() + " " + command.takes()).strip());
    out.println("          " + command.summary());
    examples(command);
    if (!command.flags().isEmpty()) {
      out.println("");
      command.flags().forEach(this::flag);
    }
    out.println("\nRun 'etcdctl options' for the global flags.");
  }

  private void examples(Command<Session> command) {
    command.examples().forEach(example -> out.println("Example:  " + example));
  }

  private void flag(Flag flag) {
    var value = flag.kind() == Flag.Kind.TRUTH
        ? flag.initial().equals("true") ? "=true" : ""
        : "=" + (flag.initial().isEmpty() ? "\"\"" : flag.initial());
    out.println("  " + padded(flag.title() + value, FLAG_WIDTH) + flag.help());
  }

  private static String summary(String path) {
    var command = CommandTable.find(path);
    return command == null ? "" : command.summary();
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(Math.max(1, width - text.length()));
  }
}

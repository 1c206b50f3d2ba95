package dev.keelson.dist;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;

/** Lists the commands in {@code keelson --help} by task, beginning with those that a new user needs. */
final class CommandGroups {
  private static final List<Group> GROUPS = List.of(
      new Group("Start a cluster", List.of("init", "join", "check", "up")),
      new Group("Operate a cluster",
          List.of("status", "console", "why", "history", "token", "backup", "volumes", "certs", "secrets", "addons",
              "crictl", "images", "upgrade", "remove", "reset")),
      new Group("Recover from a failure", List.of("restore", "rejoin", "support-bundle")),
      new Group("Use the local cluster of \"keelson up\"", List.of("down", "ssh", "ip")),
      new Group("Follow a tutorial", List.of("lab", "kubectl")),
      new Group("Run one component",
          List.of("server", "agent", "apiserver", "controllers", "scheduler", "hollow")));

  private record Group(String title, List<String> names) {}

  private CommandGroups() {}

  static String render(Help help) {
    var rest = new LinkedHashMap<>(help.subcommands());
    var text = new StringBuilder();
    for (var group : GROUPS) {
      var commands = new LinkedHashMap<String, Help>();
      group.names().stream().filter(rest::containsKey).forEach(name -> commands.put(name, rest.remove(name)));
      text.append(section(help, group.title(), commands));
    }
    return text + section(help, "Other commands", rest);
  }

  private static String section(Help help, String title, Map<String, Help> commands) {
    return commands.isEmpty() ? "" : "\n" + title + ":\n" + help.commandList(commands);
  }
}

package dev.keelson.etcdctl.v2.command;

import java.util.List;

/** Commands that enable and disable authentication. */
final class AuthCommands {
  static final List<Command> COMMANDS = List.of(
      Command.of("auth enable", "", "turn on authentication for the v2 API", "etcdctl auth enable",
          session -> UserCommands.runWithPlainErrors(session, live -> {
            live.requireNoArguments();
            live.auth().enable();
            live.print("Authentication Enabled");
          })),
      Command.of("auth disable", "", "turn off authentication for the v2 API", "etcdctl -u root auth disable",
          session -> UserCommands.runWithPlainErrors(session, live -> {
            live.requireNoArguments();
            live.auth().disable();
            live.print("Authentication Disabled");
          })));

  private AuthCommands() {}
}

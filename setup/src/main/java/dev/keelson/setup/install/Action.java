package dev.keelson.setup.install;

import java.util.Locale;

/** What a command does with a machine. */
enum Action {
  /** The action of init and join. */
  SET_UP,
  REJOIN,
  RESTORE;

  /** The command that continues after an interruption. */
  String command(Role role) {
    return this == SET_UP ? role.command() : "keelson " + name().toLowerCase(Locale.ROOT);
  }
}

package dev.keelson.api.etcd.config;

import java.util.List;

/** The names of etcd's flags, for programs that accept them beside their own. */
public final class FlagNames {
  private FlagNames() {}

  /** Returns the names without leading dashes. */
  public static List<String> all() {
    return Flags.ALL.stream().map(Flag::name).toList();
  }
}

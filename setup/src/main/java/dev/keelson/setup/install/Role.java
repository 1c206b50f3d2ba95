package dev.keelson.setup.install;

import dev.keelson.setup.config.Program;
import java.util.List;

/** What a machine is to become. Every server is also a node. */
enum Role {
  FIRST_SERVER,
  JOINING_SERVER,
  NODE;

  boolean isServer() {
    return this != NODE;
  }

  /** In the order in which they are started. */
  List<Program> programs() {
    return isServer() ? List.of(Program.SERVER, Program.AGENT) : List.of(Program.AGENT);
  }

  String command() {
    return this == FIRST_SERVER ? "keelson init" : "keelson join";
  }
}

package dev.keelson.setup.install;

import dev.keelson.setup.check.MachineProfile;
import dev.keelson.setup.config.Program;
import java.util.List;

/** What a machine is to become. Every server is also a node, but a witness is not. */
enum Role {
  FIRST_SERVER,
  JOINING_SERVER,
  WITNESS,
  NODE;

  boolean isNode() {
    return this != WITNESS;
  }

  /** Whether it runs {@code keelson server}, and so has a member of the store. */
  boolean isServer() {
    return this != NODE;
  }

  /** Returns the programs in the order in which they are started. */
  List<Program> programs() {
    return switch (this) {
      case FIRST_SERVER, JOINING_SERVER -> List.of(Program.SERVER, Program.AGENT);
      case WITNESS -> List.of(Program.SERVER);
      case NODE -> List.of(Program.AGENT);
    };
  }

  MachineProfile.MachineRole use() {
    return this == WITNESS ? MachineProfile.MachineRole.WITNESS : isServer() ? MachineProfile.MachineRole.SERVER
        : MachineProfile.MachineRole.NODE;
  }

  String command() {
    return this == FIRST_SERVER ? "keelson init" : this == WITNESS ? "keelson join --as=witness" : "keelson join";
  }
}

package dev.keelson.setup.install;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.program.WitnessFlags;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import java.util.Set;

/** Refuses the settings that a witness would ignore. */
final class WitnessSettings {
  /** The keys of the agent in which every machine records its {@link Identity}. */
  private static final Set<String> IDENTITY = Set.of("node-name", "node-ip");

  private WitnessSettings() {}

  /** Throws a UserError, also if the configuration and the role disagree. */
  static void check(Role role, MachineConfig config) {
    if (config.isWitness() != (role == Role.WITNESS)) {
      throw new UserError("the setting \"witness\" contradicts this machine's role: remove it; a witness is set up with"
          + " \"keelson join --as=witness\"");
    }
    if (role != Role.WITNESS) {
      return;
    }
    for (var program : Program.values()) {
      for (var value : config.values(program).values()) {
        var name = value.key().name();
        // A key at the top of the file goes to both programs.
        boolean applies = program == Program.SERVER ? value.key().isEtcd() || WitnessFlags.applies(name)
            : IDENTITY.contains(name) || config.server(name).equals(config.agent(name));
        if (!applies) {
          throw new UserError(value.place() + ": " + WitnessFlags.refusal(name));
        }
      }
    }
  }
}

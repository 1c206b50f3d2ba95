package dev.keelson.agent.node;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The IDs of a machine in its node's status.
 *
 * @param machine the machine ID of the installed system
 * @param system the system UUID of the hardware
 * @param boot the boot ID, which changes at each boot
 */
public record MachineIds(String machine, String system, String boot) {
  /** Derives stable IDs from the name, for a node without a machine. */
  static MachineIds ofName(String name) {
    return new MachineIds(id("machine", name).replace("-", ""), id("system", name), id("boot", name));
  }

  private static String id(String what, String name) {
    return UUID.nameUUIDFromBytes((what + " of " + name).getBytes(StandardCharsets.UTF_8)).toString();
  }
}

package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.orchestrator.operations.status.MemberHealth;

/**
 * A machine in an upgrade. A server's agent is upgraded with the server, and has no entry of its own.
 *
 * @param member the member's id in hexadecimal; empty for a node
 */
public record Machine(String name, Role role, String member) {
  /** In the order of an upgrade. */
  public enum Role { WITNESS, SERVER, NODE }

  static Machine node(String name) {
    return new Machine(name, Role.NODE, "");
  }

  static Machine of(MemberHealth health) {
    var member = health.member();
    return new Machine(member.name(), member.isWitness() ? Role.WITNESS : Role.SERVER, member.id());
  }
}

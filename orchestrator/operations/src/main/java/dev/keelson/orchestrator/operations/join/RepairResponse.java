package dev.keelson.orchestrator.operations.join;

import dev.keelson.api.etcd.local.LocalMember;
import java.util.List;

/**
 * The cluster's response to a server whose data is damaged.
 *
 * @param reason empty if the repair is safe
 * @param successor the id of the learner that has replaced the damaged member, or 0
 * @param members all members, including that learner
 */
record RepairResponse(Verdict verdict, String reason, long successor, List<LocalMember> members) {
  static final RepairResponse SAFE = new RepairResponse(Verdict.SAFE, "", 0, List.of());

  enum Verdict { SAFE, LATER, REFUSED }

  RepairResponse {
    members = List.copyOf(members);
  }

  static RepairResponse later(String reason) {
    return new RepairResponse(Verdict.LATER, reason, 0, List.of());
  }

  static RepairResponse refused(String reason) {
    return new RepairResponse(Verdict.REFUSED, reason, 0, List.of());
  }

  boolean allows() {
    return verdict == Verdict.SAFE;
  }
}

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
record RepairAnswer(Verdict verdict, String reason, long successor, List<LocalMember> members) {
  static final RepairAnswer SAFE = new RepairAnswer(Verdict.SAFE, "", 0, List.of());

  enum Verdict { SAFE, LATER, REFUSED }

  RepairAnswer {
    members = List.copyOf(members);
  }

  static RepairAnswer later(String reason) {
    return new RepairAnswer(Verdict.LATER, reason, 0, List.of());
  }

  static RepairAnswer refused(String reason) {
    return new RepairAnswer(Verdict.REFUSED, reason, 0, List.of());
  }

  boolean allows() {
    return verdict == Verdict.SAFE;
  }
}

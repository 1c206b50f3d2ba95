package dev.keelson.api.etcd.cluster;

import dev.keelson.store.command.Refusal;
import dev.keelson.store.model.Member;
import java.util.List;

/** The result of a change of members. */
public sealed interface Outcome {
  /** The change was made to the member with this ID. */
  record Changed(long id, List<Member> members) implements Outcome {
    public Changed {
      members = List.copyOf(members);
    }

    /** Returns the member that was added or changed. */
    public Member member() {
      return members.stream().filter(member -> member.id() == id).findFirst().orElseThrow();
    }
  }

  /** The list of members does not allow it. */
  record Refused(Refusal refusal) implements Outcome {}

  /** The majority after the change would depend on members that have never been started. */
  record NotEnoughStarted() implements Outcome {}

  /** The change needs a data format that not all members are known to read. */
  record Unsupported(String sentence) implements Outcome {}

  /** The learner does not have enough of the log yet. */
  record NotInSync() implements Outcome {}

  /** The majority after the change would depend on unreachable members. */
  record Unhealthy() implements Outcome {}
}

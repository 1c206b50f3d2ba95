package dev.keelson.orchestrator.operations.shared;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.util.List;
import java.util.function.Supplier;

/** Records which members of the store are witnesses. Thread-safe. Calls block, and throw the store's refusals. */
public final class Witnesses {
  private final StoredRecord<Recorded> record;
  private volatile List<String> known = List.of();

  /** Member IDs in hexadecimal. A removed member's ID stays until the next witness joins. */
  record Recorded(List<String> members) {}

  public Witnesses(ObjectStore store) {
    this.record = new StoredRecord<>(store, "witnesses", Recorded.class);
  }

  /**
   * Records a learner as the witness, before it gets its vote.
   *
   * @throws UserError if another member is a witness, because two would hand leadership to each other
   */
  public void register(long id, Supplier<List<LocalMember>> members) {
    var _ = record.update(recorded -> {
      var ids = recorded.map(Recorded::members).orElse(List.of());
      for (var other : members.get()) {
        if (other.id() != id && ids.contains(Long.toHexString(other.id()))) {
          throw new UserError("the cluster already has the witness " + other.name() + ", and can have only one: run"
              + " \"keelson remove " + other.name() + "\" on a server to replace it, or \"keelson remove "
              + Long.toHexString(id) + "\" to cancel this join");
        }
      }
      return new Recorded(List.of(Long.toHexString(id)));
    });
  }

  /** Throws a UserError unless the member has joined in that role. A flag must not take away the last API server. */
  public void requireRole(long id, boolean witness) {
    if (read().contains(Long.toHexString(id)) != witness) {
      throw new UserError("this member is a " + (witness ? "server: remove" : "witness: add") + " --witness, or, to"
          + " change its role, run \"keelson reset\" and join again");
    }
  }

  /** The members that are not witnesses. */
  public List<LocalMember> servers(List<LocalMember> members) {
    var ids = read();
    return members.stream().filter(member -> !ids.contains(Long.toHexString(member.id()))).toList();
  }

  /** Keeps {@link #isKnown} current until the result is closed. */
  public AutoCloseable follow() {
    return record.follow("read the cluster's witness", () -> known = read());
  }

  /** Whether the member was a witness at the last read. Needs no quorum, and does not block. */
  public boolean isKnown(long id) {
    return known.contains(Long.toHexString(id));
  }

  private List<String> read() {
    return record.read().map(Recorded::members).orElse(List.of());
  }
}

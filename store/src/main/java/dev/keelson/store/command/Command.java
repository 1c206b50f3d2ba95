package dev.keelson.store.command;

import dev.keelson.store.auth.AuthCommand;
import dev.keelson.store.model.Alarm;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.Lease;
import dev.keelson.store.model.Member;
import dev.keelson.store.v2.TreeCommand;
import java.util.List;

/**
 * Everything that may enter the replicated log. Nothing else changes the store.
 *
 * <p>Everything that does not follow from state and command (time, random numbers, the effective TTL of a lease, a
 * lease's id) was decided before the command was made, and is part of it. Requests were validated before, as far as
 * that does not depend on state. {@link CommandCodec} encodes commands.
 */
public sealed interface Command {
  /** A {@code KV.Put}. {@code lease} 0 = none. */
  record Put(Bytes key, Bytes value, long lease, boolean previous, boolean ignoreValue, boolean ignoreLease)
      implements Command {}

  /** A {@code KV.DeleteRange}. */
  record DeleteRange(KeyRange range, boolean previous) implements Command {}

  /** A {@code KV.Txn}: all of one branch or, when it is refused, nothing. */
  record Txn(List<Compare> compares, List<Operation> success, List<Operation> failure) implements Command {
    public Txn {
      compares = List.copyOf(compares);
      success = List.copyOf(success);
      failure = List.copyOf(failure);
    }
  }

  /** A {@code KV.Compact}: history below {@code revision} is given up, logically at once. */
  record Compact(long revision) implements Command {}

  /** A {@code Lease.LeaseGrant}; {@code ttlSeconds} is the effective TTL, {@code id} is never 0. */
  record GrantLease(long id, long ttlSeconds) implements Command {}

  /** A {@code Lease.LeaseRevoke}, or an expiry that the leader saw. Deletes the attached keys in one revision. */
  record RevokeLease(long id) implements Command {}

  /** Remaining TTLs as the leader's clock has them, so that a new leader need not start them again. */
  record CheckpointLeases(List<Lease> leases) implements Command {
    public CheckpointLeases {
      leases = List.copyOf(leases);
    }
  }

  /** A {@code Maintenance.Alarm} that activates. Kind NONE does nothing. */
  record RaiseAlarm(Alarm alarm) implements Command {}

  /** A {@code Maintenance.Alarm} that deactivates exactly that alarm. */
  record DisarmAlarm(Alarm alarm) implements Command {}

  /**
   * The members as {@code --initial-cluster} has them; taken once, by the first of these commands that is applied.
   * Later ones change nothing.
   */
  record BootstrapMembers(List<Member> members) implements Command {
    public BootstrapMembers {
      members = List.copyOf(members);
    }
  }

  /**
   * A member to come. Refused when its id was ever used, or one of its peer URLs is.
   *
   * @param learnersMax a learner is refused when there are so many. It is in the command, because the flags of members
   *     may differ. Any but the usual number needs {@link DataFormat#THIRD}
   */
  record AddMember(Member member, int learnersMax) implements Command {
    /** Each learner takes the log from the leader without adding to its safety (etcd's default). */
    public static final int USUAL_LEARNERS_MAX = 1;

    public AddMember(Member member) {
      this(member, USUAL_LEARNERS_MAX);
    }
  }

  /** A member leaves, and its id never comes back. */
  record RemoveMember(long id) implements Command {}

  /** A learner votes from now on. */
  record PromoteMember(long id) implements Command {}

  /** A member's peer URLs are others now. */
  record ChangeMember(long id, List<String> peerUrls) implements Command {
    public ChangeMember {
      peerUrls = List.copyOf(peerUrls);
    }
  }

  /** A member that has started publishes its name and client URLs. Ignored if the id is unknown. */
  record PublishMember(long id, String name, List<String> clientUrls) implements Command {
    public PublishMember {
      clientUrls = List.copyOf(clientUrls);
    }
  }

  /**
   * Raises the data format. Ignored if the format is that high already, or if a member that has published itself is not
   * among {@code readers}: it has joined since they were asked. Also ignored while a downgrade is enabled.
   *
   * @param readers ids of the members that have confirmed that they read this format
   */
  record RaiseFormat(int format, List<Long> readers) implements Command {
    public RaiseFormat {
      readers = List.copyOf(readers);
    }
  }

  /** A change of the v2 API's tree, which has its own index and leaves the revision alone. */
  record Tree(TreeCommand command) implements Command {}

  /** A state that comes from elsewhere, in parts. */
  record Restore(Restoration part) implements Command {}

  /** A change of users and roles, which have their own revision and leave that of keys alone. */
  record Auth(AuthCommand command) implements Command {}
}

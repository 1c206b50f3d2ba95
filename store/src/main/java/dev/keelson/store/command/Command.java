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
 * A command in the replicated log. Nothing else changes the store.
 *
 * <p>A command contains all nondeterministic input: time, random numbers, and the id and effective TTL of a lease.
 * Checks that need no state have already passed. {@link CommandCodec} encodes commands.
 */
public sealed interface Command {
  /** A {@code KV.Put}. {@code lease} 0 = none. */
  record Put(Bytes key, Bytes value, long lease, boolean previous, boolean ignoreValue, boolean ignoreLease)
      implements Command {}

  /** A {@code KV.DeleteRange}. */
  record DeleteRange(KeyRange range, boolean previous) implements Command {}

  /** A {@code KV.Txn}, which executes a whole branch, or nothing if it is refused. */
  record Txn(List<Compare> compares, List<Operation> success, List<Operation> failure) implements Command {
    public Txn {
      compares = List.copyOf(compares);
      success = List.copyOf(success);
      failure = List.copyOf(failure);
    }
  }

  /** A {@code KV.Compact}: history below {@code revision} becomes unreadable at once. */
  record Compact(long revision) implements Command {}

  /** A {@code Lease.LeaseGrant}; {@code ttlSeconds} is the effective TTL, {@code id} is never 0. */
  record GrantLease(long id, long ttlSeconds) implements Command {}

  /** A {@code Lease.LeaseRevoke}, or an expiry that the leader saw. Deletes the attached keys in one revision. */
  record RevokeLease(long id) implements Command {}

  /** Records the remaining TTLs by the leader's clock, so that a new leader need not restart them. */
  record CheckpointLeases(List<Lease> leases) implements Command {
    public CheckpointLeases {
      leases = List.copyOf(leases);
    }
  }

  /** A {@code Maintenance.Alarm} that activates. Kind NONE does nothing. */
  record RaiseAlarm(Alarm alarm) implements Command {}

  /** A {@code Maintenance.Alarm} that deactivates exactly that alarm. */
  record DisarmAlarm(Alarm alarm) implements Command {}

  /** Sets the members from {@code --initial-cluster}. Only the first such command has an effect. */
  record BootstrapMembers(List<Member> members) implements Command {
    public BootstrapMembers {
      members = List.copyOf(members);
    }
  }

  /**
   * Adds a member. Refused if its id was ever used, or one of its peer URLs is in use.
   *
   * @param learnersMax the most learners allowed. It is in the command, because the flags of members may differ. Any
   *     value but the default needs {@link DataFormat#THIRD}
   */
  record AddMember(Member member, int learnersMax) implements Command {
    /** etcd's default. Each learner loads the leader without adding fault tolerance. */
    public static final int DEFAULT_LEARNERS_MAX = 1;

    public AddMember(Member member) {
      this(member, DEFAULT_LEARNERS_MAX);
    }
  }

  /** Removes a member. Its id is never reused. */
  record RemoveMember(long id) implements Command {}

  record PromoteMember(long id) implements Command {}

  /** Updates a member's peer URLs. */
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

  /** Imports one part of another etcd's state. */
  record Restore(RestorePart part) implements Command {}

  /** A change of users and roles, which have their own revision and leave that of keys alone. */
  record Auth(AuthCommand command) implements Command {}
}

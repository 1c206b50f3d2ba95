package dev.keelson.api.etcd.cluster;

import dev.keelson.api.etcd.member.Identity;
import dev.keelson.raft.Replica;
import dev.keelson.store.CommitListener;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.model.Member;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Informs the replica about every change of the member list. Called on the applying thread. */
public final class MembershipUpdates implements CommitListener {
  private final long selfId;
  private final Store store;
  private final Replica replica;
  private final AtomicBoolean learner = new AtomicBoolean();
  private final AtomicBoolean started = new AtomicBoolean();

  public MembershipUpdates(Identity identity, Store store, Replica replica) {
    this.selfId = identity.memberId();
    this.store = store;
    this.replica = replica;
    updateRole(identity.members());
  }

  /** Whether this member is a learner. Any thread may call this. */
  public boolean isLearner() {
    return learner.get();
  }

  /** Passes on the current members, and every later change. With --force-new-cluster, remove the others first. */
  public void start() {
    started.set(true);
    publish();
  }

  @Override
  public void replaced(long revision, long compactedTo) {
    publish();
  }

  @Override
  public void membersChanged() {
    publish();
  }

  /** Keeps the role if this member is not listed: early member lists in the log lack members that joined later. */
  private void updateRole(List<Member> members) {
    members.stream().filter(member -> member.id() == selfId).forEach(self -> learner.set(self.learner()));
  }

  /** Skips an empty list: until the log has members, the replica's initial list applies. */
  private void publish() {
    if (!started.get()) {
      return;
    }
    try (View view = store.view()) {
      List<Member> members = view.members();
      if (!members.isEmpty()) {
        updateRole(members);
        replica.setMembers(members, Set.copyOf(view.removedMembers()));
      }
    }
  }
}

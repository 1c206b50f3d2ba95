package dev.keelson.orchestrator.storage.local;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.api.etcd.local.LocalMembers;
import java.util.List;

/** Blocking calls to list and change the store's members. Failures are thrown as refusals, as in {@link LocalStore}. */
public record StoreMembers(LocalMembers local) {
  public List<LocalMember> list() {
    return LocalStore.await(local.list());
  }

  public boolean isConnected(long id) {
    return local.isConnected(id);
  }

  public long addLearner(List<String> peerUrls) {
    return LocalStore.await(local.addLearner(peerUrls));
  }

  public void updatePeerUrls(long id, List<String> peerUrls) {
    LocalStore.await(local.updatePeerUrls(id, peerUrls));
  }

  public void remove(long id) {
    LocalStore.await(local.remove(id));
  }

  /** Makes this member a voter, unless it is one. The store refuses until the member has caught up. */
  public void promoteSelf() {
    if (list().stream().noneMatch(member -> member.id() == local.selfId() && !member.learner())) {
      LocalStore.await(local.promote(local.selfId()));
    }
  }
}

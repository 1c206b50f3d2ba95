package dev.keelson.api.etcd.member;

import dev.keelson.store.model.Member;
import java.util.List;

/**
 * The ids of this member and its cluster. Chosen once, when the data directory is created.
 *
 * @param members the members at the time this one was created; later changes are in the store
 * @param joined whether the cluster existed before this member
 */
public record Identity(long clusterId, long memberId, List<Member> members, boolean joined) {
  public Identity {
    members = List.copyOf(members);
  }
}

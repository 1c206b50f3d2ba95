package dev.keelson.raft.membership;

import dev.keelson.store.model.Member;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks the members that have run before: they have published their client URLs, or have a proposal in the log. Only
 * the replica's loop calls it.
 */
public final class KnownMembers {
  private final Set<Long> known = new HashSet<>();

  public KnownMembers(Set<Long> origins, Collection<Member> members) {
    known.addAll(origins);
    learn(members);
  }

  public void learn(Collection<Member> members) {
    members.stream().filter(member -> !member.clientUrls().isEmpty()).map(Member::id).forEach(known::add);
  }

  /** Responds to a {@link EmptyMemberCheck} with one byte: 1 if the member has run before. */
  public byte[] respond(byte[] memberId) {
    return new byte[] {(byte) (known.contains(ByteBuffer.wrap(memberId).getLong()) ? 1 : 0)};
  }
}

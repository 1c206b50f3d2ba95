package dev.keelson.raft.leadership;

/** This member's role in the current term. */
public sealed interface MemberRole {
  long term();

  /** It leads and has applied everything of earlier terms. */
  record Leading(long term) implements MemberRole {}

  /** It follows a leader that it has received messages from in this term. */
  record Following(long term, long leaderId) implements MemberRole {}

  /** No leader is known, or this member is elected but has not yet applied the entries of earlier terms. */
  record Leaderless(long term) implements MemberRole {}
}

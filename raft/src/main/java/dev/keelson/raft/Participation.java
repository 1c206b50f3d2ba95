package dev.keelson.raft;

/** Whether a member takes part in replication, which depends on its disk space and on that of the others. */
public enum Participation {
  /** It has enough disk space, or does not know yet whether it is needed. */
  NORMAL,
  /** It is short of space and the others can do without it, but it still leads or has something to write. */
  LEAVING,
  /** It takes no entries, does not vote and serves nothing, as if it were cut off. */
  ASIDE,
  /** It is short of space, but the members with enough space have no majority without it. */
  NEEDED
}

package dev.keelson.raft.ratis.rpc;

/** The places at which tests delay or crash a member. They have no effect in production. */
public enum Failpoint {
  /** The leader has an entry in its log, and has not sent it. */
  AFTER_LEADER_APPEND,
  /** A follower has entries in its log, and has not confirmed them. */
  AFTER_FOLLOWER_APPEND,
  /** Entries are in the write buffer only. */
  BEFORE_FSYNC,
  /** The leader has counted a majority. */
  BEFORE_COMMIT,
  BEFORE_APPLY,
  AFTER_APPLY,
  /** The state is flushed, and the log still has the entries before it. */
  BEFORE_PURGE,
  /** The leader has offered a checkpoint. */
  BEFORE_CHECKPOINT_FETCH,
  /** A checkpoint has replaced the state, and Ratis does not know yet. */
  AFTER_CHECKPOINT_INSTALL,
  /** A configuration, which can be a joint one, is committed and saved, but its entry is not applied. */
  AFTER_CONFIGURATION_SAVE
}

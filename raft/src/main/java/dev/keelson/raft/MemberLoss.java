package dev.keelson.raft;

/** Why the leader receives nothing from a member. */
public enum MemberLoss {
  /** Silent for an election timeout, and its peer port accepts no connection: the process or the machine is gone. */
  DOWN,
  /** Silent for several election timeouts, but its kernel accepts connections: the process is stalled or stopped. */
  HUNG,
  /** It runs, but has {@linkplain Participation#ASIDE stepped aside}. */
  ASIDE
}

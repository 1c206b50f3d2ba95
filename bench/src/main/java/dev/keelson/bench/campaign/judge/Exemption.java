package dev.keelson.bench.campaign.judge;

import java.util.Locale;

/**
 * Where a rule cannot hold, with the time that applies instead. {@code docs/operate/failures.md} must list each. The
 * verdict shows and counts these cases, but they do not fail a run.
 */
public enum Exemption {
  /** A machine whose processes hang looks like a slow one, so Kubernetes' timing applies. */
  HANG,
  /** A node whose disk or runtime hangs looks slow too, and the scheduler may choose it until that is reported. */
  STALL,
  /** A renewal of the lease that was under way when a machine fell silent arrives when it sends again. */
  LATE,
  /** A server that loses packets keeps its roles, and each write through it waits for TCP's retransmissions. */
  LOSS,
  /** A machine that reaches only outside clients cannot tell that from the death of the others. */
  SPLIT,
  /** The new holder of an address does not know the connections of the old one, and resets them. */
  MOVE,
  /** Only the API notifies nodes of pods that have started or stopped. */
  NO_API,
  /** A node's rules and addresses stay as they are while an upgrade restarts its agent. */
  UPGRADE,
  /** A UDP flow stays with a terminating pod, as a connection does, and moves only when the pod's end is reported. */
  FLOW;

  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

package dev.keelson.bench.campaign.judge;

import java.util.Locale;

/**
 * The known cases in which a rule cannot hold, or has a longer limit. {@code docs/operate/failures.md} must list each.
 * The verdict shows and counts these cases, but they do not fail a run.
 */
public enum Exemption {
  /** A machine whose processes hang looks like a slow one, so Kubernetes' timing applies. */
  HANG,
  /** A node whose disk or runtime hangs looks slow too, and the scheduler may choose it until that is reported. */
  STALL,
  /** A lease renewal that was in flight when a machine was muted arrives once the machine can send again. */
  LATE,
  /** A server that loses packets keeps its roles, and each write through it waits for TCP's retransmissions. */
  LOSS,
  /** A machine that reaches only outside clients cannot distinguish this from a failure of all other machines. */
  SPLIT,
  /** The new holder of an address does not know the connections of the old one, and resets them. */
  MOVE,
  /** Only the API notifies nodes of pods that have started or stopped. */
  NO_API,
  /** A node's rules and addresses stay as they are while an upgrade restarts its agent. */
  UPGRADE,
  /** A UDP flow stays with a terminating pod, as a connection does, and moves only when the pod's exit is reported. */
  FLOW;

  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

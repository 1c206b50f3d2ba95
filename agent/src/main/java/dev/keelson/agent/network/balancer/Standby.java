package dev.keelson.agent.network.balancer;

import java.util.Optional;

/**
 * Decides from the replies to its probes whether this node stands in for the owner of one address. It counts probes
 * instead of time, so a stall of this agent is not mistaken for silence.
 *
 * <p>An address that has never replied may be in another network, so its silence counts only while its owner's pods are
 * unreachable too. A node never stands in while it receives nothing at all, or while the other successor gets replies.
 * The lock of {@link AddressProbe} guards all fields.
 */
final class Standby {
  /** The number of consecutive unanswered probes before standing in, per place in the line of succession. */
  static final int MISSES = 6;
  /** If two nodes stand in at the same time, the second yields at once, and the first waits for so many replies. */
  static final int RIVAL_REPLIES_MAX = 4;

  private Optional<String> holder = Optional.empty();
  private Optional<String> replyMac = Optional.empty();
  private Optional<String> vouchedMac = Optional.empty();
  private boolean gotDirectReply;
  private boolean probePending;
  private int misses;
  private int rivalReplies;
  private int rivalMisses;
  private boolean active;
  private boolean ownerUnreachable;

  void setOwnerUnreachable(boolean unreachable) {
    ownerUnreachable = unreachable;
  }

  void probeSent() {
    probePending = true;
  }

  /** Records a reply from another node's MAC address. */
  void onReply(String mac) {
    if (replyMac.isEmpty() || holder.equals(Optional.of(mac))) {
      replyMac = Optional.of(mac);
    }
  }

  /** Records that another successor gets replies from this MAC address. */
  void onVouch(String mac) {
    vouchedMac = Optional.of(mac);
  }

  /**
   * Whether {@link #evaluate} needs to know if this node receives anything. That begins one probe before it would stand
   * in, so the last miss never dates from a time in which it received nothing.
   */
  boolean needsIsolationCheck(int rank) {
    return replyMac.isEmpty() && vouchedMac.isEmpty() && misses + 1 >= MISSES * rank - 1;
  }

  /**
   * Judges the last probe. Returns whether {@link #isActive} has changed.
   *
   * @param rank 1 for the owner's first successor
   * @param ownMac this node's MAC address; breaks the tie if two nodes believe that they are first, because one has an
   *     outdated view
   * @param isolated whether this node receives from no machine
   */
  boolean evaluate(int rank, String ownMac, boolean isolated) {
    boolean before = active;
    gotDirectReply = replyMac.isPresent();
    replyMac = replyMac.or(() -> vouchedMac);
    if (replyMac.isPresent()) {
      rivalReplies++;
      rivalMisses = 0;
      int repliesToYield = ownMac.compareTo(replyMac.get()) < 0 ? 3 * RIVAL_REPLIES_MAX : RIVAL_REPLIES_MAX;
      boolean isOwner = holder.isEmpty() ? !ownerUnreachable : replyMac.equals(holder);
      if (!active || rank > 1 || isOwner || rivalReplies >= repliesToYield) {
        holder = replyMac;
        active = false;
        misses = 0;
        rivalReplies = 0;
      }
    } else if (!expectsReplies()) {
      active = false;
      misses = 0;
    } else if (isolated) {
      active = false;
      misses = 1;
    } else if (probePending) {
      if (++rivalMisses >= MISSES) { // not earlier, or both would keep the address for as long as packets are lost
        rivalReplies = 0;
      }
      active = active || ++misses >= MISSES * rank;
    }
    probePending = false;
    replyMac = Optional.empty();
    vouchedMac = Optional.empty();
    return active != before;
  }

  private boolean expectsReplies() {
    return holder.isPresent() || ownerUnreachable;
  }

  /** Whether this node is to announce the address. */
  boolean isActive() {
    return active;
  }

  /** Whether the holder has missed a probe or a rival has replied, and the next probe should follow soon. */
  boolean isSuspicious() {
    return active ? rivalReplies > 0 : misses > 0;
  }

  boolean needsSecondOpinion() {
    return expectsReplies() && !gotDirectReply;
  }

  /** Returns the holder if this node got its reply directly. Relayed reports could keep a dead holder alive. */
  Optional<String> witnessedHolder() {
    return gotDirectReply ? holder() : Optional.empty();
  }

  /** Returns the MAC address that answered the last probe, or for which another node has vouched. */
  Optional<String> holder() {
    return misses == 0 ? holder : Optional.empty();
  }
}

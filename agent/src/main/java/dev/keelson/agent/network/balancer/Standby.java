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
  static final int REPLIES_OF_RIVAL = 4;

  private Optional<String> holder = Optional.empty();
  private Optional<String> replied = Optional.empty();
  private Optional<String> vouched = Optional.empty();
  private boolean heardDirectly;
  private boolean asked;
  private int misses;
  private int rivalReplies;
  private int missesOfRival;
  private boolean active;
  private boolean ownerUnreachable;

  void setOwnerUnreachable(boolean unreachable) {
    ownerUnreachable = unreachable;
  }

  void asked() {
    asked = true;
  }

  /** Records a reply from another node's MAC address. */
  void replied(String card) {
    if (replied.isEmpty() || holder.equals(Optional.of(card))) {
      replied = Optional.of(card);
    }
  }

  /** Records that another successor gets replies from this MAC address. */
  void vouched(String card) {
    vouched = Optional.of(card);
  }

  /**
   * Whether {@link #judge} needs to know if this node receives anything. That begins one probe before it would stand
   * in, so the last miss never dates from a time in which it received nothing.
   */
  boolean dependsOnHearing(int place) {
    return replied.isEmpty() && vouched.isEmpty() && misses + 1 >= MISSES * place - 1;
  }

  /**
   * Judges the last probe. Returns whether {@link #isActive} has changed.
   *
   * @param place 1 for the owner's first successor
   * @param ownCard this node's MAC address; breaks the tie if two nodes believe that they are first, because one has an
   *     outdated view
   * @param deaf whether this node receives from no machine
   */
  boolean judge(int place, String ownCard, boolean deaf) {
    boolean before = active;
    heardDirectly = replied.isPresent();
    replied = replied.or(() -> vouched);
    if (replied.isPresent()) {
      rivalReplies++;
      missesOfRival = 0;
      int patience = ownCard.compareTo(replied.get()) < 0 ? 3 * REPLIES_OF_RIVAL : REPLIES_OF_RIVAL;
      if (!active || place > 1 || holder.isEmpty() || replied.equals(holder) || rivalReplies >= patience) {
        holder = replied;
        active = false;
        misses = 0;
        rivalReplies = 0;
      }
    } else if (!expectsReplies()) {
      active = false;
      misses = 0;
    } else if (deaf) {
      active = false;
      misses = 1;
    } else if (asked) {
      if (++missesOfRival >= MISSES) { // not earlier, or both would keep the address for as long as packets are lost
        rivalReplies = 0;
      }
      active = active || ++misses >= MISSES * place;
    }
    asked = false;
    replied = Optional.empty();
    vouched = Optional.empty();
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
    return expectsReplies() && !heardDirectly;
  }

  /** Returns the holder if this node got its reply directly. Relayed reports could keep a dead holder alive. */
  Optional<String> witnessedHolder() {
    return heardDirectly ? holder() : Optional.empty();
  }

  /** Returns the MAC address that answered the last probe, or for which another node has vouched. */
  Optional<String> holder() {
    return misses == 0 ? holder : Optional.empty();
  }
}

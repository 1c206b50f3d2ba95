package dev.keelson.orchestrator.fencing;

import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides until when a node may run each of its fenced pods. Times are nanoseconds of a clock that also counts while
 * the machine is suspended. Thread-safe.
 *
 * <p>A term is a series of renewals without a gap. The servers may delete pods during a gap, so a claim is valid only
 * in its own term.
 */
public final class LeaseHolder {
  private final Set<String> claimed = new HashSet<>();
  private Lease firstOfTerm = Lease.ABSENT;
  private long term;
  private long deadline = Long.MIN_VALUE;

  /**
   * A write that must succeed before a pod starts.
   *
   * @param patch a strategic merge patch for the pod's status
   */
  public record Claim(long term, Pod patch) {}

  /**
   * Records a successful write of the Lease.
   *
   * @param stored the server's response
   * @param sent the time before the request was sent
   * @param now the time after the response arrived
   */
  public synchronized void recordRenewal(Lease stored, long sent, long now) {
    if (!FencingLease.isEnforced(stored)) {
      return;
    }
    if (now >= deadline) {
      term++;
      firstOfTerm = stored.copy();
      claimed.clear();
    }
    deadline = Math.max(deadline, sent + Fencing.LEASE.toNanos());
  }

  /** The claim to send for a pod; empty if the pod is claimed already, or the lease has expired. */
  public synchronized Optional<Claim> claim(String uid, long now) {
    if (now >= deadline || claimed.contains(uid)) {
      return Optional.empty();
    }
    var patch = Pod.empty();
    patch.editMetadata().setUid(uid);
    // The message differs in each term, so the write changes the pod's version, and a delayed deletion fails.
    var condition = PodCondition.empty().setType(Fencing.CLAIMED).setStatus("True").setReason("LeaseHeld")
        .setMessage("The node stops this pod when its lease expires; it acquired the lease at resource version "
            + firstOfTerm.metadata().resourceVersion());
    firstOfTerm.spec().renewTime().ifPresent(condition::setLastTransitionTime);
    patch.editStatus().editConditions().add(condition);
    return Optional.of(new Claim(term, patch));
  }

  /** Records the server's response to a claim. A finalizer may keep a pod that was deleted by force. */
  public synchronized void recordClaim(Claim claim, Pod stored) {
    boolean finished = PodPhases.isForceDeleted(stored) || PodPhases.isTerminal(stored);
    if (claim.term() == term && stored.uid().equals(claim.patch().uid()) && !finished) {
      claimed.add(stored.uid());
    }
  }

  /** When the pod must be stopped; empty if it is not claimed in this term, and no earlier deadline may be extended. */
  public synchronized OptionalLong deadline(String uid) {
    return claimed.contains(uid) ? OptionalLong.of(deadline) : OptionalLong.empty();
  }

  /** Forgets all pods except these. */
  public synchronized void retain(Set<String> uids) {
    claimed.retainAll(uids);
  }
}

package dev.keelson.orchestrator.fencing;

import dev.keelson.orchestrator.types.coordination.v1.Lease;

/**
 * The annotations that make a node's Lease a fencing lease. Each repeats the {@code renewTime} to which it applies,
 * because a kubelet or an older agent keeps annotations when it renews the Lease.
 */
public final class FencingLease {
  private static final String ENFORCED = "keelson.dev/fencing-enforced";
  private static final String REVOKED = "keelson.dev/fencing-revoked";

  private FencingLease() {}

  /** Declares that the node stops its fenced pods when this renewal expires. Its {@code renewTime} must be set. */
  public static void markEnforced(Lease renewal) {
    var annotations = renewal.editMetadata().editAnnotations();
    annotations.put(ENFORCED, renewal.spec().renewTimeText());
    annotations.remove(REVOKED);
  }

  public static boolean isEnforced(Lease lease) {
    return applies(ENFORCED, lease);
  }

  /** A revoked copy. Once it is written, renewals that are still under way fail with a conflict. */
  public static Lease revoked(Lease lease) {
    var revoked = lease.copy();
    revoked.editMetadata().editAnnotations().put(REVOKED, lease.spec().renewTimeText());
    return revoked;
  }

  public static boolean isRevoked(Lease lease) {
    return applies(REVOKED, lease);
  }

  private static boolean applies(String annotation, Lease lease) {
    return lease.spec().renewTimeText().equals(lease.metadata().annotations().get(annotation));
  }
}

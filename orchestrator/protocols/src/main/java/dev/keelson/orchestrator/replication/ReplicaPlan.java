package dev.keelson.orchestrator.replication;

import dev.keelson.orchestrator.volume.data.Replicas;
import java.time.Instant;
import java.util.Set;

/**
 * Decides a node's next step for one replicated volume. {@link StoragePlan} covers the time without a device, and
 * {@link RolePlan} that with a working one; this class stops devices that must not work.
 *
 * <p>The record may be stale, and the node may pause at any point. So each step that relies on the record writes it
 * first, even without a change: that proves it to be the newest, and makes all delayed writes fail.
 *
 * @param now only dates a copy that becomes outdated
 */
public record ReplicaPlan(String node, Replicas replicas, LocalCopy local, Set<Circumstance> circumstances,
    Instant now) {
  public Step next() {
    boolean mustWait = is(Circumstance.BUSY) || is(Circumstance.HELD);
    var device = local.device().orElse(null);
    if (device == null) {
      return mustWait ? Step.NONE : new StoragePlan(this).next();
    }
    var state = device.state();
    if (state.disk() == DrbdState.Disk.UNKNOWN || (is(Circumstance.HELD) && !isListed(device))) {
      return Step.NONE;
    }
    if (mustStop(device)) {
      return stop(device);
    }
    if (isPrimary() && state.isPrimary()
        && (state.isFrozen() || (!state.isInSync() && (replicas.isRedundant() || !local.stored().writesAlone())))) {
      return Step.of(replicas.alone(node, now), Action.RESUME_ALONE);
    }
    return mustWait ? Step.NONE : new RolePlan(this, device).next();
  }

  /** Whether pods may start to use the volume. */
  public boolean isServing() {
    return isPrimary() && replicas.size().fileSystemBytes() > 0 && !is(Circumstance.HELD) && local.device()
        .filter(device -> device.state().isPrimary() && device.isMounted() && !mustStop(device)).isPresent();
  }

  private boolean mustStop(LocalCopy.Device device) {
    var state = device.state();
    return !isListed(device) || is(Circumstance.RELEASED) || hasForsakenWrites()
        || state.disk() == DrbdState.Disk.DISKLESS || state.hasFailed() || (state.isPrimary() && !isCurrent());
  }

  private Step stop(LocalCopy.Device device) {
    var state = device.state();
    // First, because the device's state is the only evidence of the failure.
    if (isListed(device) && state.hasFailed() && replicas.isRedundant() && !is(Circumstance.RELEASED)) {
      return Step.of(outdated());
    }
    if (state.isPrimary() && (state.isFrozen() || is(Circumstance.USED))) {
      return Step.of(Action.CUT_OFF);
    }
    return is(Circumstance.BUSY) ? Step.NONE : Step.of(device.isMounted() ? Action.UNMOUNT : Action.DETACH);
  }

  private boolean isListed(LocalCopy.Device device) {
    return isListed() && device.own().key().equals(key());
  }

  /** Whether the stored copy is the one that the record names. */
  boolean isListed() {
    return replicas.copyOn(node).filter(copy -> copy.exists() && copy.endpoint().key().equals(key())).isPresent();
  }

  /**
   * Whether the record has given up writes that only this copy has, as a forced promotion or a restore of the cluster
   * can. A resynchronisation would destroy them.
   */
  boolean hasForsakenWrites() {
    return local.stored().writesAlone() && !isCurrent() && !replicas.isBlank();
  }

  /** Returns the record in which only the other copy is current. */
  Replicas outdated() {
    return replicas.alone(replicas.peerOf(node).orElseThrow().node(), now);
  }

  String key() {
    return local.stored().endpoint().key();
  }

  boolean isPrimary() {
    return replicas.primary().equals(node);
  }

  boolean isCurrent() {
    return replicas.isCurrent(node);
  }

  boolean is(Circumstance circumstance) {
    return circumstances.contains(circumstance);
  }
}

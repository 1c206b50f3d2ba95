package dev.keelson.orchestrator.replication;

import dev.keelson.orchestrator.replication.DrbdState.Connection;
import dev.keelson.orchestrator.replication.DrbdState.Disk;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;

/** Brings a working device to the role that the record gives its node, and keeps the record up to date. */
record RolePlan(ReplicaPlan plan, LocalCopy.Device device) {
  Step next() {
    var stored = plan.local().stored();
    var entry = entry();
    if (!entry.endpoint().equals(stored.endpoint()) || entry.bytes() != stored.bytes()) {
      return Step.of(replicas().with(entry.with(stored.endpoint(), stored.bytes())));
    }
    if (!isStandAlone() && !(device.own().equals(entry.endpoint()) && device.peer().equals(peerEndpoint()))) {
      return Step.of(Action.DISCONNECT);
    }
    if (state().isInSync() && stored.writesAlone()) {
      return Step.of(Action.END_ALONE);
    }
    var step = !plan.isPrimary() ? asSecondary() : replicas().isBlank() ? startBlank()
        : state().isPrimary() ? serve() : takeRole();
    if (step.isIdle() && mayConnect()) {
      return Step.of(replicas().with(entry.withCaughtUp(false)),
          plan.isCurrent() || replicas().isBlank() ? Action.CONNECT : Action.CONNECT_AS_OUTDATED);
    }
    return step.equals(Step.NONE) ? grow() : step;
  }

  /**
   * A current copy must not connect after a reboot. A frozen primary that meets such a peer acknowledges its blocked
   * writes alone, and resynchronises them only afterwards. Nor must one that waits for its promotion.
   */
  private boolean mayConnect() {
    boolean mustWait = plan.isCurrent() && state().isUsable() && !state().isPrimary()
        && (state().disk() == Disk.CONSISTENT || !replicas().isRedundant());
    return isStandAlone() && !mustWait && !peerEndpoint().equals(Replica.Endpoint.NONE);
  }

  private Step startBlank() {
    if (state().isInSync()) {
      return Step.of(replicas().redundant());
    }
    return Step.of(state().disk() == Disk.INCONSISTENT && state().peerDisk() == Disk.INCONSISTENT
        && state().connection() == Connection.CONNECTED ? Action.SKIP_FIRST_SYNC : Action.NONE);
  }

  /** The record names this node as the primary, but its device is not. */
  private Step takeRole() {
    if (replicas().roles().forced() && state().disk() == Disk.OUTDATED) {
      return goAlone(Action.FORCE_PROMOTE);
    }
    if (!state().isUsable()) {
      return replicas().isRedundant() ? Step.of(plan.outdated())
          : Step.stuck("DRBD has marked the only current copy as incomplete or outdated; start the other copy's node,"
              + " or run \"keelson volumes restore\"");
    }
    if (handsOver()) {
      return Step.of(replicas().withPrimary(peerNode()));
    }
    if (plan.is(Circumstance.SHUTTING_DOWN)) {
      return Step.NONE;
    }
    if (!state().isInSync() || !replicas().isRedundant()) {
      return goAlone(Action.PROMOTE_ALONE);
    }
    return state().isPeerPrimary() ? Step.NONE : Step.of(replicas(), Action.PROMOTE);
  }

  /**
   * Disconnects first. Until the promotion, DRBD does not know that this copy counts, and would overwrite it from a
   * peer that has crashed as the primary.
   */
  private Step goAlone(Action promotion) {
    return isStandAlone() ? Step.of(replicas().alone(plan.node(), plan.now()), promotion) : Step.of(Action.DISCONNECT);
  }

  private Step serve() {
    if (replicas().roles().forced()) {
      return Step.of(replicas().withForced(false));
    }
    // Both must agree: after a pause, this kernel may not have noticed yet that the peer has rebooted.
    if (state().isInSync() && !replicas().isRedundant()
        && replicas().peerOf(plan.node()).filter(Replica::caughtUp).isPresent()) {
      return Step.of(replicas().redundant());
    }
    if (handsOver() || plan.is(Circumstance.SHUTTING_DOWN)) {
      return stepDown();
    }
    if (!device.isMounted()) {
      return Step.of(Action.MOUNT);
    }
    return replicas().size().fileSystemBytes() > 0 ? Step.NONE
        : Step.of(replicas().with(new Replicas.Size(replicas().size().imageBytes(), smallestImage())));
  }

  private boolean handsOver() {
    boolean isRequested = replicas().roles().wantedBy().equals(peerNode())
        || replicas().move().from().equals(plan.node()) || plan.is(Circumstance.SHUTTING_DOWN);
    return isRequested && replicas().isRedundant() && !plan.is(Circumstance.PEER_LOST)
        && !plan.is(Circumstance.WANTED) && !plan.is(Circumstance.USED);
  }

  private Step stepDown() {
    return Step.of(device.isMounted() ? Action.UNMOUNT : Action.DEMOTE);
  }

  private Step asSecondary() {
    if (replicas().isRedundant() && !state().isUsable()) {
      return Step.of(plan.outdated());
    }
    if (state().isInSync() && !plan.isCurrent() && !entry().caughtUp()) {
      return Step.of(replicas().with(entry().withCaughtUp(true)));
    }
    boolean isWanted = plan.is(Circumstance.WANTED);
    if (plan.isCurrent() && plan.is(Circumstance.PEER_LOST) && !plan.is(Circumstance.SHUTTING_DOWN)
        && (isWanted || replicas().move().from().equals(peerNode()))) {
      return goAlone(Action.NONE);
    }
    if (isWanted != replicas().roles().wantedBy().equals(plan.node())) {
      return Step.of(replicas().withWantedBy(isWanted ? plan.node() : ""));
    }
    return state().isPrimary() && !state().isFrozen() && !plan.is(Circumstance.USED) ? stepDown() : Step.NONE;
  }

  private Step grow() {
    var size = replicas().size();
    if (size.fileSystemBytes() == 0) {
      return Step.NONE;
    }
    if (!plan.is(Circumstance.ALLOCATED)) {
      return Step.of(Action.GROW_IMAGE);
    }
    if (size.fileSystemBytes() >= size.imageBytes() || !plan.isServing() || !state().isInSync()
        || smallestImage() < size.imageBytes()) {
      return Step.NONE;
    }
    return !plan.is(Circumstance.GROWN) ? Step.of(Action.GROW_FILE_SYSTEM)
        : Step.of(replicas().with(new Replicas.Size(size.imageBytes(), size.imageBytes())));
  }

  private long smallestImage() {
    return replicas().copies().stream().filter(Replica::exists).mapToLong(Replica::bytes).min().orElseThrow();
  }

  private Replica entry() {
    return replicas().copyOn(plan.node()).orElseThrow();
  }

  private String peerNode() {
    return replicas().peerOf(plan.node()).map(Replica::node).orElse("");
  }

  private Replica.Endpoint peerEndpoint() {
    return replicas().peerOf(plan.node()).map(Replica::endpoint).orElse(Replica.Endpoint.NONE);
  }

  private boolean isStandAlone() {
    return state().connection() == Connection.STAND_ALONE;
  }

  private DrbdState state() {
    return device.state();
  }

  private Replicas replicas() {
    return plan.replicas();
  }
}

package dev.keelson.orchestrator.replication;

import dev.keelson.orchestrator.replication.DrbdState.Connection;
import dev.keelson.orchestrator.replication.DrbdState.Disk;
import dev.keelson.orchestrator.volume.data.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A DRBD 8.4 device with the fencing policy resource-and-stonith. {@code drbd-facts.sh} checks the same behaviour on a
 * real kernel.
 */
@SuppressWarnings("ReferenceEquality") // devices have an identity
final class ModelDevice {
  final ModelDisk files;
  Replica.Endpoint peer = Replica.Endpoint.NONE;
  boolean isMounted;

  private final IntSupplier ids;
  private final IntConsumer acknowledge;
  /** Writes that this disk has, and whose result the writer waits for. */
  private final List<Integer> pending = new ArrayList<>();
  private boolean isPrimary;
  private boolean isFrozen;
  private boolean discards;
  private Disk disk;
  private Connection connection = Connection.STAND_ALONE;
  /** The peer as this side believes it to be; it may have noticed a broken connection already. */
  private @Nullable ModelDevice partner;
  private boolean isBroken;
  private Disk peerDisk = Disk.UNKNOWN;
  private boolean isPeerPrimary;

  ModelDevice(ModelDisk files, IntSupplier ids, IntConsumer acknowledge) {
    this.files = files;
    this.ids = ids;
    this.acknowledge = acknowledge;
    this.disk = files.isInconsistent ? Disk.INCONSISTENT : Disk.CONSISTENT;
  }

  DrbdState state() {
    return new DrbdState(isPrimary, disk, connection, isPeerPrimary, peerDisk, isFrozen);
  }

  private Optional<ModelDevice> reachablePartner() {
    return isBroken ? Optional.empty() : Optional.ofNullable(partner);
  }

  private void tellPartner() {
    reachablePartner().ifPresent(other -> {
      other.peerDisk = disk;
      other.isPeerPrimary = isPrimary;
    });
  }

  /** Whether writes wait, so that nothing can mount or unmount. */
  boolean blocks() {
    return isFrozen || (isPrimary && partner != null && isBroken);
  }

  void write() {
    var other = reachablePartner().filter(each -> each.disk != Disk.DISKLESS);
    if (isFrozen || (disk == Disk.DISKLESS && other.filter(each -> each.disk == Disk.UP_TO_DATE).isEmpty())) {
      return;
    }
    int id = ids.getAsInt();
    if (disk != Disk.DISKLESS) {
      files.writes.set(id);
    }
    other.ifPresent(each -> each.files.writes.set(id));
    if (blocks()) {
      pending.add(id);
    } else {
      acknowledge.accept(id);
    }
  }

  /** The writer has died, and learns no result. */
  void forgetWriter() {
    pending.clear();
  }

  void connect(Replica.Endpoint to, boolean discardsOwnData) {
    peer = to;
    discards = discardsOwnData;
    connection = Connection.CONNECTING;
  }

  /** Lets two devices that look for each other compare their generations. */
  void meet(ModelDevice other) {
    if (connection != Connection.CONNECTING || other.connection != Connection.CONNECTING
        || !peer.equals(other.files.endpoint) || !other.peer.equals(files.endpoint)) {
      return;
    }
    boolean areEqual = files.generations.equals(other.files.generations);
    var target = hasOlderData(other) ? this : other.hasOlderData(this) ? other : null;
    if ((isPrimary && other.isPrimary) || disk == Disk.DISKLESS || other.disk == Disk.DISKLESS
        || (target == null ? !areEqual : target.isPrimary || (target == this ? other : this).files.isInconsistent)) {
      connection = Connection.STAND_ALONE;
      other.connection = Connection.STAND_ALONE;
    } else if (target == null && (meetsRebooted(other) || other.meetsRebooted(this))) {
      (isFrozen ? this : other).completePending();
    } else {
      join(other, target);
      other.join(this, target);
      tellPartner();
      other.tellPartner();
    }
  }

  private boolean meetsRebooted(ModelDevice other) {
    return isFrozen && other.disk == Disk.CONSISTENT;
  }

  private boolean hasOlderData(ModelDevice other) {
    if (files.generations.equals(other.files.generations)) {
      return !other.files.isInconsistent && !isPrimary
          && (files.isInconsistent || (other.files.wasPrimaryAtCrash && !files.wasPrimaryAtCrash));
    }
    return files.isOlderThan(other.files) || (!other.files.isOlderThan(files) && discards && !other.discards);
  }

  private void join(ModelDevice other, @Nullable ModelDevice target) {
    partner = other;
    isBroken = false;
    connection = Connection.CONNECTED;
    if (this == target) {
      files.isInconsistent = true;
      files.writes.clear();
    }
    disk = files.isInconsistent ? Disk.INCONSISTENT : Disk.UP_TO_DATE;
    if (isFrozen) {
      other.files.writes.or(files.writes); // it sends its blocked writes again
      isFrozen = false;
      acknowledgePending();
    }
  }

  void finishResynchronisation() {
    reachablePartner().filter(other -> disk == Disk.INCONSISTENT && other.disk == Disk.UP_TO_DATE).ifPresent(other -> {
      files.copyFrom(other.files);
      disk = Disk.UP_TO_DATE;
      tellPartner();
    });
  }

  void skipFirstSync() {
    reachablePartner().filter(other -> files.generations.isEmpty() && other.files.generations.isEmpty())
        .ifPresent(other -> {
          files.generations.add(ids.getAsInt());
          files.isInconsistent = false;
          disk = Disk.UP_TO_DATE;
          tellPartner();
          other.finishResynchronisation();
        });
  }

  /** Neither side notices that at once. */
  void breakConnection() {
    reachablePartner().ifPresent(other -> other.isBroken = true);
    isBroken = true;
  }

  boolean isConnectedTo(ModelDevice other) {
    return reachablePartner().equals(Optional.of(other));
  }

  void noticeBrokenConnection() {
    if (partner != null && isBroken) {
      partner = null;
      connection = Connection.CONNECTING;
      boolean mayBeCurrent = peerDisk == Disk.UP_TO_DATE;
      peerDisk = Disk.UNKNOWN;
      isPeerPrimary = false;
      if (isPrimary) {
        isFrozen = true;
        if (!mayBeCurrent || files.writesAlone) {
          resume();
        }
      }
    }
  }

  void disconnect() {
    breakConnection();
    noticeBrokenConnection();
    connection = Connection.STAND_ALONE;
  }

  void resume() {
    if (isFrozen) {
      isFrozen = false;
      completePending();
    }
  }

  private void completePending() {
    if (disk != Disk.DISKLESS) {
      files.generations.add(ids.getAsInt());
    }
    acknowledgePending();
  }

  private void acknowledgePending() {
    pending.forEach(acknowledge::accept);
    pending.clear();
  }

  void promote() {
    if (isPrimary || isPeerPrimary || (partner != null && isBroken)) {
      return;
    }
    if (partner == null && state().isUsable() && files.writesAlone) {
      disk = Disk.UP_TO_DATE;
      files.generations.add(ids.getAsInt());
      isPrimary = true;
    } else {
      isPrimary = partner != null && (disk == Disk.UP_TO_DATE || peerDisk == Disk.UP_TO_DATE);
    }
    discards &= !isPrimary;
    tellPartner();
  }

  void demote() {
    isPrimary &= isMounted;
    tellPartner();
  }

  void loseDisk() {
    disk = Disk.DISKLESS;
    tellPartner();
    reachablePartner().filter(other -> other.disk == Disk.UP_TO_DATE && (isPrimary || other.isPrimary))
        .ifPresent(other -> other.files.generations.add(ids.getAsInt()));
  }

  void losePower() {
    files.wasPrimaryAtCrash |= isPrimary;
    breakConnection();
  }
}

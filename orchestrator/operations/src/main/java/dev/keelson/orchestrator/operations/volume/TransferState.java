package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A snapshot of a volume and its transfer. Writes do nothing once the transfer has changed phase or is prepared. */
record TransferState(ApiClient client, PersistentVolume volume, Transfer transfer) {
  static Optional<TransferState> read(ApiClient client, String name) {
    return client.find(PersistentVolume.TYPE, ObjectKey.of(name))
        .flatMap(volume -> Transfer.of(volume).map(transfer -> new TransferState(client, volume, transfer)));
  }

  ObjectKey claim() {
    return PersistentVolumes.claim(volume);
  }

  /** Reads the transfer's group. After the commit, the group no longer matters and has no other members. */
  TransferGroup group() {
    return TransferGroup.read(this, !transfer.canAbort() ? Map.of()
        : new TransferSecret(client, transfer.id()).read().map(TransferSecret.Content::group).orElse(Map.of()));
  }

  void store(Transfer next) {
    if (!next.equals(transfer)) {
      write(next::annotate);
    }
  }

  /** Aborts the transfer. Returns false if it is too late, or if the state has changed since it was read. */
  boolean abort(TransferGroup group, String cause) {
    return group.toAbort().filter(member -> write(member.volume(), member.transfer(),
        member.transfer().inPhase(Phase.ABORTING, new Transfer.Failed(cause))::annotate)).isPresent();
  }

  /** The commit point: one update changes the phase and makes the volume refer to the new copy. */
  void commit(String path) {
    write(stored -> {
      var moved =
          PersistentVolumes.setLocation(transfer.inPhase(Phase.COMMITTED).annotate(stored), transfer.target(), path);
      return !replicates() ? moved : Replicas.of(stored).orElse(Replicas.NONE)
          .replacedBy(transfer.target(), LocalStorage.allocation(PersistentVolumes.capacity(stored).value()))
          .annotate(moved);
    });
  }

  /** Whether the volume is replicated after the commit. */
  boolean replicates() {
    return ReplicatedStorage.isReplicated(volume) || transfer.work().equals(new Transfer.Move(true));
  }

  boolean write(UnaryOperator<PersistentVolume> change) {
    return write(volume.name(), transfer, change);
  }

  private boolean write(String name, Transfer seen, UnaryOperator<PersistentVolume> change) {
    return Conflicts.retry(() -> read(client, name)
        .filter(now -> now.transfer.id().equals(seen.id()) && now.transfer.phase() == seen.phase()
            && isPrepared(now.transfer) == isPrepared(seen))
        .map(now -> client.update(PersistentVolume.TYPE, change.apply(now.volume)))).isPresent();
  }

  private static boolean isPrepared(Transfer transfer) {
    return transfer.status() instanceof Transfer.Prepared;
  }
}

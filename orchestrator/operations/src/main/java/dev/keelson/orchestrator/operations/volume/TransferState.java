package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorOperator;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorRequirement;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorTerm;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A volume and its transfer as they were read. Writes have no effect once the transfer has left that phase. */
record TransferState(ApiClient client, PersistentVolume volume, Transfer transfer) {
  static Optional<TransferState> read(ApiClient client, String name) {
    return client.find(PersistentVolume.TYPE, ObjectKey.of(name))
        .flatMap(volume -> Transfer.of(volume).map(transfer -> new TransferState(client, volume, transfer)));
  }

  /** Edits the volume so that it refers to a directory of a node. */
  static PersistentVolume locate(PersistentVolume volume, String node, String path) {
    var term = NodeSelectorTerm.empty().setMatchExpressions(List.of(NodeSelectorRequirement.empty()
        .setKey("kubernetes.io/hostname").setOperator(NodeSelectorOperator.IN).setValues(List.of(node))));
    volume.editSpec().editNodeAffinity().editRequired().setNodeSelectorTerms(List.of(term));
    volume.editSpec().editLocal().setPath(path);
    return volume;
  }

  ObjectKey claim() {
    return PersistentVolumes.claim(volume);
  }

  boolean enter(Phase phase, String message) {
    return write(transfer.with(phase, message)::annotate);
  }

  void report(String message) {
    if (!message.equals(transfer.message())) {
      enter(transfer.phase(), message);
    }
  }

  void reportWaiting() {
    if (!transfer.waiting()) {
      write(transfer.asWaiting()::annotate);
    }
  }

  /** The commit point: one update changes the phase and makes the volume refer to the new copy. */
  void commit(String path) {
    write(stored -> locate(transfer.with(Phase.COMMITTED, "").annotate(stored), transfer.target(), path));
  }

  boolean write(UnaryOperator<PersistentVolume> change) {
    return Conflicts.retry(() -> read(client, volume.name())
        .filter(now -> now.transfer.id().equals(transfer.id()) && now.transfer.phase() == transfer.phase())
        .map(now -> client.update(PersistentVolume.TYPE, change.apply(now.volume)))).isPresent();
  }
}

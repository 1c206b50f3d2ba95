package dev.keelson.orchestrator.volume.data;

import static java.util.Objects.requireNonNull;

import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.util.List;

/**
 * The JSON of a {@link Transfer}, which servers and agents of 0.2.0 read and write too. They drop {@code path}, and
 * ignore an annotation of the kinds ADOPT and REPLICATE, so that they leave its copies alone.
 *
 * @param path see {@link Transfer.Prepared}
 * @param setAside see {@link Transfer.Adopt}
 */
record StoredTransfer(String id, Kind kind, Phase phase, String source, String target, String origin,
    List<String> snapshots, boolean newClaim, String version, String message, boolean waiting, String path,
    String setAside) {
  enum Kind { MOVE, RESTORE, ADOPT, REPLICATE }

  StoredTransfer {
    requireNonNull(kind, "kind");
    requireNonNull(phase, "phase");
  }

  static StoredTransfer of(Transfer transfer) {
    var work = transfer.work();
    var status = transfer.status();
    var kind = switch (work) {
      case Transfer.Move(var replicates) -> replicates ? Kind.REPLICATE : Kind.MOVE;
      case Transfer.Restore _ -> Kind.RESTORE;
      case Transfer.Adopt _ -> Kind.ADOPT;
    };
    return new StoredTransfer(transfer.id(), kind, transfer.phase(), transfer.source(), transfer.target(),
        transfer.origin(), work instanceof Transfer.Restore restore ? restore.snapshots() : List.of(),
        transfer.newClaim(), transfer.version(), transfer.message(),
        status instanceof Transfer.Waiting || status instanceof Transfer.Prepared,
        status instanceof Transfer.Prepared prepared ? prepared.path() : "",
        work instanceof Transfer.Adopt adopt ? adopt.setAside() : "");
  }

  Transfer transfer() {
    return new Transfer(id, work(), source, target, version, phase, status());
  }

  private Transfer.Work work() {
    return switch (kind) {
      case MOVE, REPLICATE -> new Transfer.Move(kind == Kind.REPLICATE);
      case RESTORE -> new Transfer.Restore(origin, snapshots);
      case ADOPT -> new Transfer.Adopt(setAside);
    };
  }

  private Transfer.Status status() {
    return switch (phase) {
      case COPYING, STOPPING -> waiting ? waitingStatus() : new Transfer.Working(message);
      case COMMITTED, RELEASING -> message.isEmpty() ? new Transfer.Working("") : new Transfer.Retrying(message);
      case ABORTING, FAILED -> new Transfer.Failed(message);
      case DONE -> new Transfer.Succeeded(message);
    };
  }

  private Transfer.Status waitingStatus() {
    return path.isEmpty() ? new Transfer.Waiting() : new Transfer.Prepared(path);
  }
}

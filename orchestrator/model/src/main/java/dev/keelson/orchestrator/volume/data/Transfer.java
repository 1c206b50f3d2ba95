package dev.keelson.orchestrator.volume.data;

import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.value.RecordJson;
import java.util.List;
import java.util.Optional;

/**
 * The state of a move or restore, in an annotation of the PersistentVolume. It remains there as the result.
 *
 * @param source the node that had the volume; empty for a new claim
 * @param version a resource version from the start of the transfer, which reveals a later restore of the cluster
 */
public record Transfer(String id, Work work, String source, String target, String version, Phase phase, Status status) {
  public static final String ANNOTATION = "keelson.dev/transfer";

  /** The old copy is the valid one until COMMITTED, and the new copy from then on. */
  public enum Phase { COPYING, STOPPING, COMMITTED, RELEASING, ABORTING, DONE, FAILED }

  /** Where the data comes from. */
  public sealed interface Work {}

  /**
   * Copies the data from the source node.
   *
   * @param replicates whether the volume becomes a replicated one
   */
  public record Move(boolean replicates) implements Work {
    public Move() {
      this(false);
    }
  }

  /**
   * Restores the data from a backup.
   *
   * @param origin the PersistentVolume whose repository is read
   * @param snapshots the candidates, best first; from STOPPING on, the one that was restored
   */
  public record Restore(String origin, List<String> snapshots) implements Work {}

  /**
   * Uses a copy that is already on the target node.
   *
   * @param setAside the name of its directory among those that were set aside; empty if it is in its usual place
   */
  public record Adopt(String setAside) implements Work {}

  /** How the present phase is going. */
  public sealed interface Status {}

  /** The work of the phase is not done yet. Its progress may be empty. */
  public record Working(String progress) implements Status {}

  /** The work of the phase is done, and the transfer waits for the pods' other volumes. */
  public record Waiting() implements Status {}

  /** The new copy is durable and gets this path. Another volume of the pods decides whether it is committed. */
  public record Prepared(String path) implements Status {}

  /** A step after the commit has failed, and is repeated. */
  public record Retrying(String cause) implements Status {}

  /** The transfer is being undone, or has been. */
  public record Failed(String cause) implements Status {}

  /** The status of a transfer in the phase DONE. */
  public record Succeeded(String result) implements Status {}

  public static Transfer begin(String id, Work work, String source, String target, String version) {
    return new Transfer(id, work, source, target, version, Phase.COPYING, new Working(""));
  }

  /** The running or last transfer of a volume. */
  public static Optional<Transfer> of(PersistentVolume volume) {
    return parse(volume.metadata().annotations().getOrZero(ANNOTATION));
  }

  public static Optional<Transfer> running(PersistentVolume volume) {
    return of(volume).filter(transfer -> !transfer.isFinished());
  }

  /** Returns empty if the annotation is malformed: one edited volume must not stop a scheduler or an agent. */
  public static Optional<Transfer> parse(String annotation) {
    try {
      return annotation.isEmpty() ? Optional.empty()
          : Optional.of(RecordJson.parse(annotation, StoredTransfer.class).transfer());
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Whether pods that use the volume must not start now. */
  public static boolean blocksPods(PersistentVolume volume) {
    return of(volume).filter(transfer -> switch (transfer.phase) {
      case STOPPING, COMMITTED -> true;
      case COPYING, ABORTING -> transfer.newClaim();
      case RELEASING, DONE, FAILED -> false;
    }).isPresent();
  }

  public boolean isMove() {
    return work instanceof Move;
  }

  /** Whether the transfer creates the claim and the volume. */
  public boolean newClaim() {
    return source.isEmpty();
  }

  /** The PersistentVolume whose repository the transfer reads; empty if it reads none. */
  public String origin() {
    return work instanceof Restore restore ? restore.origin() : "";
  }

  public boolean isFinished() {
    return phase == Phase.DONE || phase == Phase.FAILED;
  }

  public boolean canAbort() {
    return phase == Phase.COPYING || phase == Phase.STOPPING;
  }

  public boolean isCommitted() {
    return phase == Phase.COMMITTED || phase == Phase.RELEASING || phase == Phase.DONE;
  }

  /** The status in words; may be empty. */
  public String message() {
    return switch (status) {
      case Working(var progress) -> progress;
      case Waiting _, Prepared _ -> "waiting for the other volumes of its pods";
      case Retrying(var cause) -> cause;
      case Failed(var cause) -> cause;
      case Succeeded(var result) -> result;
    };
  }

  public Transfer inPhase(Phase next) {
    return inPhase(next, new Working(""));
  }

  public Transfer inPhase(Phase next, Status newStatus) {
    return new Transfer(id, work, source, target, version, next, newStatus);
  }

  public Transfer with(Status newStatus) {
    return inPhase(phase, newStatus);
  }

  public Transfer withSnapshot(String snapshot) {
    return new Transfer(id, new Restore(origin(), List.of(snapshot)), source, target, version, phase, status);
  }

  /** Returns a copy of the volume with this state. */
  public PersistentVolume annotate(PersistentVolume volume) {
    var annotated = volume.copy();
    annotated.editMetadata().editAnnotations().put(ANNOTATION, RecordJson.write(StoredTransfer.of(this)).toString());
    return annotated;
  }
}

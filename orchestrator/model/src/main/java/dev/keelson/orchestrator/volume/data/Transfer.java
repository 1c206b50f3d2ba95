package dev.keelson.orchestrator.volume.data;

import static java.util.Objects.requireNonNull;

import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.value.RecordJson;
import java.util.List;
import java.util.Optional;

/**
 * The state of a move or restore, in an annotation of the PersistentVolume. It remains there as the result.
 *
 * @param source the node that had the volume; empty for a new claim
 * @param origin the PersistentVolume whose repository a restore reads
 * @param snapshots the candidates of a restore, best first; from STOPPING on, the one that was restored
 * @param newClaim whether the transfer creates the claim and the volume
 * @param version a resource version from the start of the transfer, which reveals a later restore of the cluster
 * @param message the progress or the error
 * @param waiting whether the work of the phase is done, and only the other volumes of the pods are missing
 */
public record Transfer(String id, Kind kind, Phase phase, String source, String target, String origin,
    List<String> snapshots, boolean newClaim, String version, String message, boolean waiting) {
  public static final String ANNOTATION = "keelson.dev/transfer";

  /** Where the data comes from: another node, or a backup. */
  public enum Kind { MOVE, RESTORE }

  /** The old copy is the valid one until COMMITTED, and the new copy from then on. */
  public enum Phase { COPYING, STOPPING, COMMITTED, RELEASING, ABORTING, DONE, FAILED }

  public Transfer {
    requireNonNull(kind, "kind");
    requireNonNull(phase, "phase");
  }

  /** The running or last transfer of a volume. */
  public static Optional<Transfer> of(PersistentVolume volume) {
    return parse(volume.metadata().annotations().getOrZero(ANNOTATION));
  }

  public static Optional<Transfer> running(PersistentVolume volume) {
    return of(volume).filter(transfer -> !transfer.isFinished());
  }

  /** Empty if the annotation is malformed: one edited volume must not stop a scheduler or an agent. */
  public static Optional<Transfer> parse(String annotation) {
    try {
      return annotation.isEmpty() ? Optional.empty() : Optional.of(RecordJson.parse(annotation, Transfer.class));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Whether pods that use the volume must not start now. */
  public static boolean holds(PersistentVolume volume) {
    return of(volume).filter(transfer -> switch (transfer.phase) {
      case STOPPING, COMMITTED -> true;
      case COPYING, ABORTING -> transfer.newClaim;
      case RELEASING, DONE, FAILED -> false;
    }).isPresent();
  }

  public boolean isFinished() {
    return phase == Phase.DONE || phase == Phase.FAILED;
  }

  public boolean canAbort() {
    return phase == Phase.COPYING || phase == Phase.STOPPING;
  }

  public Transfer with(Phase next, String text) {
    return new Transfer(id, kind, next, source, target, origin, snapshots, newClaim, version, text, false);
  }

  public Transfer asWaiting() {
    return new Transfer(id, kind, phase, source, target, origin, snapshots, newClaim, version,
        "waiting for the other volumes of its pods", true);
  }

  public Transfer withSnapshot(String snapshot) {
    return new Transfer(id, kind, phase, source, target, origin, List.of(snapshot), newClaim, version, message,
        waiting);
  }

  /** Returns a copy of the volume with this state. */
  public PersistentVolume annotate(PersistentVolume volume) {
    var annotated = volume.copy();
    annotated.editMetadata().editAnnotations().put(ANNOTATION, RecordJson.write(this).toString());
    return annotated;
  }
}

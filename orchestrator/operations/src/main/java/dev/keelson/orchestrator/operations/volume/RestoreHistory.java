package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.util.List;
import java.util.stream.Stream;

/**
 * The restores that were committed on a volume, in an annotation. It shows, without relying on clocks, which data an
 * administrator has replaced on purpose, and whose backups the present data comes from.
 *
 * @param restores the newest first
 */
public record RestoreHistory(List<Entry> restores) {
  private static final String ANNOTATION = "keelson.dev/restores";
  private static final int ENTRIES_MAX = 100;

  /** The id of a transfer, and its {@link Transfer#origin}. */
  public record Entry(String id, String origin) {}

  /** Reads the history. Adds the volume's last transfer, which release 0.2.0 does not record in the history. */
  public static RestoreHistory of(PersistentVolume volume) {
    var last = Transfer.of(volume).filter(transfer -> transfer.isCommitted() && !transfer.isMove())
        .map(transfer -> new Entry(transfer.id(), transfer.origin()));
    return new RestoreHistory(Stream.concat(last.stream(), stored(volume).stream()).distinct().toList());
  }

  private static List<Entry> stored(PersistentVolume volume) {
    try {
      var text = volume.annotation(ANNOTATION);
      return text.isEmpty() ? List.of() : RecordJson.parse(text, RestoreHistory.class).restores();
    } catch (IllegalArgumentException _) {
      return List.of(); // a restore then asks the user instead of choosing
    }
  }

  /** Saves the history in the volume's annotation, before a new transfer replaces the last one. */
  static PersistentVolume annotate(PersistentVolume volume) {
    var restores = of(volume).restores().stream().limit(ENTRIES_MAX).toList();
    if (!restores.isEmpty()) {
      VolumeAnnotations.put(volume, ANNOTATION, RecordJson.write(new RestoreHistory(restores)).toString());
    }
    return volume;
  }

  /** The other volumes whose backups were restored into the one of this name. */
  public List<String> predecessors(String volume) {
    return restores.stream().map(Entry::origin).filter(origin -> !origin.isEmpty() && !origin.equals(volume))
        .distinct().toList();
  }

  /** Whether one of the restores has set this copy aside. */
  public boolean hasReplaced(NodeCopy copy) {
    return restores.stream().anyMatch(restore -> copy.name().equals(copy.volume() + "." + restore.id()));
  }
}

package dev.keelson.orchestrator.volume.data;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Map;

/**
 * The backups of a volume, and what is needed to create its claim again.
 *
 * @param labels of the claim
 * @param copies newest first, in the order in which they were added; their times come from clocks that may be wrong
 * @param predecessors the other volumes whose backups had been restored into this one before its newest backup
 */
public record BackupRecord(String volume, String namespace, String claim, String storageClass,
    List<String> accessModes, boolean sized, Map<String, String> labels, List<Copy> copies, Audit audit,
    List<String> predecessors) {
  public BackupRecord {
    audit = requireNonNullElse(audit, Audit.NONE);
  }

  public BackupRecord(String volume, String namespace, String claim, String storageClass, List<String> accessModes,
      boolean sized, Map<String, String> labels, List<Copy> copies) {
    this(volume, namespace, claim, storageClass, accessModes, sized, labels, copies, Audit.NONE, List.of());
  }

  public BackupRecord withCopies(List<Copy> others) {
    return new BackupRecord(volume, namespace, claim, storageClass, accessModes, sized, labels, others, audit,
        predecessors);
  }

  public BackupRecord withAudit(Audit other) {
    return new BackupRecord(volume, namespace, claim, storageClass, accessModes, sized, labels, copies, other,
        predecessors);
  }
}

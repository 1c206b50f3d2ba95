package dev.keelson.orchestrator.volume.data;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Map;

/**
 * The backups of a volume, and what is needed to create its claim again.
 *
 * @param labels of the claim
 * @param copies newest first
 */
public record BackupRecord(String volume, String namespace, String claim, String storageClass,
    List<String> accessModes, boolean sized, Map<String, String> labels, List<Copy> copies, Audit audit) {
  public BackupRecord {
    audit = requireNonNullElse(audit, Audit.NONE);
  }

  public BackupRecord(String volume, String namespace, String claim, String storageClass, List<String> accessModes,
      boolean sized, Map<String, String> labels, List<Copy> copies) {
    this(volume, namespace, claim, storageClass, accessModes, sized, labels, copies, Audit.NONE);
  }

  public BackupRecord withCopies(List<Copy> others) {
    return new BackupRecord(volume, namespace, claim, storageClass, accessModes, sized, labels, others, audit);
  }

  public BackupRecord withAudit(Audit other) {
    return new BackupRecord(volume, namespace, claim, storageClass, accessModes, sized, labels, copies, other);
  }
}

package dev.keelson.orchestrator.volume.data;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The backups of a volume, and what is needed to create its claim again.
 *
 * @param labels the claim's labels
 * @param copies newest first, in the order in which they were added; their times come from clocks that may be wrong
 * @param audits by {@link BackupCopy#base}, for the repositories that have a copy
 * @param predecessors the other volumes whose backups had been restored into this one before its newest backup
 */
public record BackupRecord(String volume, String namespace, String claim, String storageClass,
    List<String> accessModes, boolean sized, Map<String, String> labels, List<BackupCopy> copies,
    Map<String, RepositoryHealth> audits, List<String> predecessors) {
  public BackupRecord {
    var used = new TreeMap<>(audits);
    used.keySet().retainAll(copies.stream().map(BackupCopy::base).toList());
    used.values().removeIf(RepositoryHealth.NONE::equals);
    audits = Collections.unmodifiableMap(used);
  }

  public BackupRecord(String volume, String namespace, String claim, String storageClass, List<String> accessModes,
      boolean sized, Map<String, String> labels, List<BackupCopy> copies) {
    this(volume, namespace, claim, storageClass, accessModes, sized, labels, copies, Map.of(), List.of());
  }

  public BackupRecord withCopies(List<BackupCopy> others) {
    return new BackupRecord(volume, namespace, claim, storageClass, accessModes, sized, labels, others, audits,
        predecessors);
  }

  public RepositoryHealth audit(String base) {
    return audits.getOrDefault(base, RepositoryHealth.NONE);
  }

  public boolean isLost(BackupCopy copy) {
    return audit(copy.base()).lost().contains(copy.snapshot());
  }

  public BackupRecord withAudit(String base, UnaryOperator<RepositoryHealth> change) {
    var changed = new TreeMap<>(audits);
    changed.put(base, change.apply(audit(base)));
    return new BackupRecord(volume, namespace, claim, storageClass, accessModes, sized, labels, copies, changed,
        predecessors);
  }
}

package dev.keelson.orchestrator.volume.data;

import java.util.List;

/**
 * The backups of a volume, and what is needed to create its claim again.
 *
 * @param copies newest first
 */
public record BackupRecord(String volume, String namespace, String claim, String storageClass,
    List<String> accessModes, boolean sized, List<Copy> copies) {}

/**
 * Where backups are kept: the interface, its implementation for a directory, the names of files, and retention.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.backup.destination.BackupTarget}. Runs on the caller's thread,
 * and keeps no state in memory.
 *
 * <p>Must not know: when backups are taken, flags, S3.
 */
@NullMarked
package dev.keelson.orchestrator.operations.backup.destination;

import org.jspecify.annotations.NullMarked;

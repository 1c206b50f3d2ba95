/**
 * Where backups are kept: the interface, its implementation for a directory, the names of files, and retention.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.operations.backup.destination.BackupTarget}. No state besides the files.
 *
 * <p>Must not know: when backups are taken, flags, S3.
 */
@NullMarked
package dev.keelson.orchestrator.operations.backup.destination;

import org.jspecify.annotations.NullMarked;

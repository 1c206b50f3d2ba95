/**
 * The format of a backup: one file with a manifest in the clear, the encrypted keys, settings and store, and a
 * checksum.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.backup.file.BackupWriter} and
 * {@link dev.keelson.orchestrator.operations.backup.file.BackupFile}. Everything is streamed, on the caller's thread.
 * Bad input is a {@link dev.keelson.base.UserError}.
 *
 * <p>Must not know: where backups are kept, when they are taken, how a cluster is restored.
 */
@NullMarked
package dev.keelson.orchestrator.operations.backup.file;

import org.jspecify.annotations.NullMarked;

/**
 * Takes backups of a server: on a schedule in {@code keelson server}, and once for {@code keelson backup save}.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.backup.Saver} and
 * {@link dev.keelson.orchestrator.operations.backup.ScheduledBackups}. The worker "backup" or the command's main thread
 * takes a backup; volumes are copied on the thread "backup volumes". Both processes share the last outcome through the
 * data directory, and file locks let only one save at a time.
 *
 * <p>Must not know: how a cluster is restored, the configuration file's syntax.
 */
@NullMarked
package dev.keelson.orchestrator.operations.backup;

import org.jspecify.annotations.NullMarked;

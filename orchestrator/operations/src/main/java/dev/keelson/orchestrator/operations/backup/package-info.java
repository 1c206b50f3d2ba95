/**
 * Takes backups of a server: on a schedule in {@code keelson server}, and once for {@code keelson backup save}.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.operations.backup.Saver} and {@link
 * dev.keelson.orchestrator.operations.backup.ScheduledBackups}. The outcome of the last backup is in the data
 * directory, where both processes see it, and locks there let one of them save at a time.
 *
 * <p>Must not know: how a cluster is restored, the configuration file's syntax.
 */
@NullMarked
package dev.keelson.orchestrator.operations.backup;

import org.jspecify.annotations.NullMarked;

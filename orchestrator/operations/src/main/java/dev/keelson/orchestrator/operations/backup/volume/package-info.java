/**
 * Chooses the volumes of a backup, asks their agents to copy them, checks the copies, and deletes old ones.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.backup.volume.VolumeBackups}. Calls block the caller's thread.
 * All state is in the catalog.
 *
 * <p>Must not know: the store's backups apart from their manifests and catalogs, how agents run restic.
 */
@NullMarked
package dev.keelson.orchestrator.operations.backup.volume;

import org.jspecify.annotations.NullMarked;

/**
 * S3-compatible storage as a target for backups. A library signs the requests; they go only to the configured endpoint,
 * with the configured credentials.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.backup.s3.S3Flags}. Calls block the caller's thread, and keep
 * no connection.
 *
 * <p>Must not know: when backups are taken, what is in them.
 */
@NullMarked
package dev.keelson.orchestrator.operations.backup.s3;

import org.jspecify.annotations.NullMarked;

/**
 * {@code keelson backup}: saves, lists, verifies, rehearses and prunes the backups of this machine's server.
 *
 * <p>Start at {@link dev.keelson.setup.backup.BackupCommand}. It reads the server's files itself, so it also works when
 * the server is stopped, has no quorum, or is of an earlier release. Everything runs on the command's thread.
 *
 * <p>Must not know: the format of a backup, systemd.
 */
@NullMarked
package dev.keelson.setup.backup;

import org.jspecify.annotations.NullMarked;

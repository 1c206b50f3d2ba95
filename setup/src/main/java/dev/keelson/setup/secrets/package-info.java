/**
 * {@code keelson secrets}: shows how Secrets are encrypted, and drives the rotation of their key.
 *
 * <p>Start at {@link dev.keelson.setup.secrets.ClusterSecrets}. It runs on the command's thread, and the servers own
 * all state.
 *
 * <p>Must not know: the keys, which never leave the servers.
 */
@NullMarked
package dev.keelson.setup.secrets;

import org.jspecify.annotations.NullMarked;

/**
 * {@code keelson secrets}: shows how Secrets are encrypted, and drives the rotation of their key.
 *
 * <p>Enter at {@link dev.keelson.setup.secrets.ClusterSecrets}. The servers own all state.
 *
 * <p>Must not know: the keys, which never leave the servers.
 */
@NullMarked
package dev.keelson.setup.secrets;

import org.jspecify.annotations.NullMarked;

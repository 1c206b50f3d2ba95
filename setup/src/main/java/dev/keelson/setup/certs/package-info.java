/**
 * {@code keelson certs}: lists this machine's certificates, and rotates the cluster's keys. Start at
 * {@link dev.keelson.setup.certs.CertsCommand}. Everything runs on the command's thread.
 *
 * <p>Must not know: the steps of a rotation, which the server takes.
 */
@NullMarked
package dev.keelson.setup.certs;

import org.jspecify.annotations.NullMarked;

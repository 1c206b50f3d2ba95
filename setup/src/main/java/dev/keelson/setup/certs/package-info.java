/**
 * {@code keelson certs}: lists this machine's certificates, and rotates the cluster's keys. One thread.
 *
 * <p>Must not know: the steps of a rotation, which the server takes.
 */
@NullMarked
package dev.keelson.setup.certs;

import org.jspecify.annotations.NullMarked;

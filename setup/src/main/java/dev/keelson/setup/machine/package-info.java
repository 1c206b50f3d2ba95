/**
 * The machine that the commands of this module work on: its paths and its systemd. Used by one thread.
 *
 * <p>Must not know: the commands, and the cluster.
 */
@NullMarked
package dev.keelson.setup.machine;

import org.jspecify.annotations.NullMarked;

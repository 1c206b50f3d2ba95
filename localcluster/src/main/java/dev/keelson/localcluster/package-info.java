/**
 * A cluster of nodes on one machine.
 *
 * <p>Must not know: how servers and agents work inside.
 */
@NullMarked
package dev.keelson.localcluster;

import org.jspecify.annotations.NullMarked;

/**
 * What {@code keelson up} and {@code down} have to do, as pure functions of the settings and of what was observed.
 *
 * <p>Must not know: clocks, processes, sockets, or any file of the machine.
 */
@NullMarked
package dev.keelson.localcluster.plan;

import org.jspecify.annotations.NullMarked;

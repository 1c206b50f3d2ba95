/**
 * Clocks and delays. {@link dev.keelson.base.time.SystemTime} is the only class that reads the system clocks. All
 * classes are thread-safe.
 *
 * <p>Must not know: what is timed.
 */
@NullMarked
package dev.keelson.base.time;

import org.jspecify.annotations.NullMarked;

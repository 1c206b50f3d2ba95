/**
 * Clocks. {@link dev.keelson.gotext.time.SystemTime} is the only class that reads the machine's. No state.
 *
 * <p>Must not know: what is timed.
 */
@NullMarked
package dev.keelson.gotext.time;

import org.jspecify.annotations.NullMarked;

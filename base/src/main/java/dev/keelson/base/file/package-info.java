/**
 * Writes files atomically and durably, and finds programs and mount points. No state; any thread.
 *
 * <p>Must not know: what is in the files.
 */
@NullMarked
package dev.keelson.base.file;

import org.jspecify.annotations.NullMarked;

/**
 * Writes files atomically and durably, and finds programs and mount points. All classes are thread-safe.
 *
 * <p>Must not know: what is in the files.
 */
@NullMarked
package dev.keelson.base.file;

import org.jspecify.annotations.NullMarked;

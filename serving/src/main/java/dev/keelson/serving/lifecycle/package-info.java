/**
 * The start and stop of a server: notifies systemd, and closes what the server has opened.
 *
 * <p>Start at {@link dev.keelson.serving.lifecycle.Closer}. All classes are thread-safe.
 *
 * <p>Must not know: what it closes.
 */
@NullMarked
package dev.keelson.serving.lifecycle;

import org.jspecify.annotations.NullMarked;

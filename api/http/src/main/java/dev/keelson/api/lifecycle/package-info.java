/**
 * Closes what a server has opened, when it stops or fails to start.
 *
 * <p>Enter at {@link dev.keelson.api.lifecycle.Closer}. Any thread.
 *
 * <p>Must not know: what it closes.
 */
@NullMarked
package dev.keelson.api.lifecycle;

import org.jspecify.annotations.NullMarked;

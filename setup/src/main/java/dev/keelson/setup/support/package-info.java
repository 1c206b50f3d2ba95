/**
 * {@code keelson support-bundle}: collects logs, status, configuration and metrics, and removes secrets from them.
 *
 * <p>Start at {@link dev.keelson.setup.support.Collector}. Each part is read on a virtual thread, and the command's
 * thread writes the archive. Must not know: the store, the local cluster.
 */
@NullMarked
package dev.keelson.setup.support;

import org.jspecify.annotations.NullMarked;

/**
 * Reads the logs of containers in the runtimes' format: one record per line, {@code TIME stdout F text}.
 *
 * <p>Start at {@link dev.keelson.agent.server.log.LogReader}. Nothing is shared: each reader opens the file itself and
 * is used only by the thread of its request.
 *
 * <p>Must not know: HTTP, pods.
 */
@NullMarked
package dev.keelson.agent.server.log;

import org.jspecify.annotations.NullMarked;

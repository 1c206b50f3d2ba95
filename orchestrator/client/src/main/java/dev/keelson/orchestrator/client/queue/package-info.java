/**
 * The work queue of controllers. Each key is in it once, however often it is added, and is never processed by two
 * workers at a time.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.queue.WorkQueue}, which is thread-safe and has no thread of its
 * own.
 *
 * <p>Must not know: what is done with a key.
 */
@NullMarked
package dev.keelson.orchestrator.client.queue;

import org.jspecify.annotations.NullMarked;

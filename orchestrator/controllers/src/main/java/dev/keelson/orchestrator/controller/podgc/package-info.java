/**
 * Deletes pods that nobody else deletes: terminated ones above a limit, those of deleted nodes, and those that were
 * deleted before they were scheduled.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.podgc.PodGcController}, which remembers how long a node has
 * been missing. Its only worker owns that.
 *
 * <p>Must not know: who created the pods.
 */
@NullMarked
package dev.keelson.orchestrator.controller.podgc;

import org.jspecify.annotations.NullMarked;

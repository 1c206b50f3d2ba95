/**
 * Reads pods and nodes from the JSON of the API into the values of the snapshot.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.snapshot.read.PodReader} and
 * {@link dev.keelson.orchestrator.scheduler.snapshot.read.NodeReader}. They run on the caller's thread.
 *
 * <p>Must not know: plugins, queues, clients.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.snapshot.read;

import org.jspecify.annotations.NullMarked;

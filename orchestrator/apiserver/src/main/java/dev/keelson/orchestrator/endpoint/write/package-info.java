/**
 * The code that all writing verbs share: reading the request's body, patching and applying, and storing the result.
 *
 * <p>Start at {@link dev.keelson.orchestrator.endpoint.write.WriteRequests}. Everything runs on the request's thread;
 * only {@code WriteBatches} has state that requests share.
 *
 * <p>Must not know: which verb it is, how connections work.
 */
@NullMarked
package dev.keelson.orchestrator.endpoint.write;

import org.jspecify.annotations.NullMarked;

/**
 * The steps of create, update, patch and delete between the request and the store.
 *
 * <p>Start at {@link dev.keelson.orchestrator.verb.Creation}, {@link dev.keelson.orchestrator.verb.Update} or
 * {@link dev.keelson.orchestrator.verb.Deletion}. They are stateless, and run on the request's thread.
 *
 * <p>Must not know: how bodies are encoded, how responses are written, which client sent the request.
 */
@NullMarked
package dev.keelson.orchestrator.verb;

import org.jspecify.annotations.NullMarked;

/**
 * Encodes responses: objects, lists, tables and watch events, in the format and version that the client asks for.
 *
 * <p>Start at {@link dev.keelson.orchestrator.endpoint.output.Presenter} and
 * {@link dev.keelson.orchestrator.endpoint.output.EventEncoding}. Everything runs on the request's thread; only
 * {@code JoinedLines} has state that requests share.
 *
 * <p>Must not know: verbs, permissions.
 */
@NullMarked
package dev.keelson.orchestrator.endpoint.output;

import org.jspecify.annotations.NullMarked;

/**
 * Parses the path and headers of a request.
 *
 * <p>Start at {@link dev.keelson.orchestrator.request.RequestInfo} and
 * {@link dev.keelson.orchestrator.request.ResponseFormat}. It runs on the request's thread, and keeps only a cache of
 * parsed Accept headers.
 *
 * <p>Must not know: the user, what is stored, how a response is written.
 */
@NullMarked
package dev.keelson.orchestrator.request;

import org.jspecify.annotations.NullMarked;

/**
 * Lets a program's own server ask the API server who its clients are, and what they may do.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.review.ClientAuthentication} and
 * {@link dev.keelson.orchestrator.client.review.AccessReviews}. Both run on the request's thread, and cache their
 * results briefly.
 *
 * <p>Must not know: what the program serves.
 */
@NullMarked
package dev.keelson.orchestrator.client.review;

import org.jspecify.annotations.NullMarked;

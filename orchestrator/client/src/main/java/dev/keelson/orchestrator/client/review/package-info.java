/**
 * Lets a program's own server ask the API server who its clients are, and what they may do.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.client.review.ClientAuthentication} and {@link
 * dev.keelson.orchestrator.client.review.AccessReviews}. The state is a short-lived cache of the answers.
 *
 * <p>Must not know: what the program serves.
 */
@NullMarked
package dev.keelson.orchestrator.client.review;

import org.jspecify.annotations.NullMarked;

/**
 * Evaluates reviews, such as TokenReview and SubjectAccessReview, and returns the result in their status.
 *
 * <p>Start at {@link dev.keelson.orchestrator.review.Reviews}. Nothing is stored. Everything runs on the request's
 * thread.
 *
 * <p>Must not know: storage.
 */
@NullMarked
package dev.keelson.orchestrator.review;

import org.jspecify.annotations.NullMarked;

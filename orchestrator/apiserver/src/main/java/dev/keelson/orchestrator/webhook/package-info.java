/**
 * Calls webhooks: external servers for admission, version conversion, authentication or authorization.
 *
 * <p>Start at {@link dev.keelson.orchestrator.webhook.WebhookCaller} for those that API objects configure, and at
 * {@link dev.keelson.orchestrator.webhook.HttpEndpoint} for those in files. Calls block the caller's thread; the only
 * state is thread-safe caches.
 *
 * <p>Must not know: the meaning of a review.
 */
@NullMarked
package dev.keelson.orchestrator.webhook;

import org.jspecify.annotations.NullMarked;

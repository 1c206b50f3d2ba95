/**
 * Calls webhooks: servers of users that take part in admission, convert versions, authenticate or authorize.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.webhook.Caller} for those that API objects configure, and at {@link
 * dev.keelson.orchestrator.webhook.HttpEndpoint} for those in files. The only state is caches.
 *
 * <p>Must not know: what is asked.
 */
@NullMarked
package dev.keelson.orchestrator.webhook;

import org.jspecify.annotations.NullMarked;

/**
 * Authorization by webhooks, and the file that arranges them with the other authorizers.
 *
 * <p>Start at {@link dev.keelson.orchestrator.authz.webhook.ConfiguredAuthorizers}. Webhooks are called on the
 * request's thread, and each has a thread-safe cache.
 *
 * <p>Must not know: flags, storage, how a user was authenticated.
 */
@NullMarked
package dev.keelson.orchestrator.authz.webhook;

import org.jspecify.annotations.NullMarked;

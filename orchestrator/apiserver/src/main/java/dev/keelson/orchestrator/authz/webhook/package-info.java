/**
 * Authorization by webhooks, and the file that arranges them with the other authorizers.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.authz.webhook.ConfiguredAuthorizers}. Each webhook has its own cache.
 *
 * <p>Must not know: flags, storage, how a user was authenticated.
 */
@NullMarked
package dev.keelson.orchestrator.authz.webhook;

import org.jspecify.annotations.NullMarked;

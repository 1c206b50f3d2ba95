/**
 * Authentication: certificates, tokens, a webhook, impersonation; and issuing tokens.
 *
 * <p>Start at {@link dev.keelson.orchestrator.authn.Authentication} (the user of a request),
 * {@link dev.keelson.orchestrator.authn.TokenChain} (TokenReview) and
 * {@link dev.keelson.orchestrator.authn.TokenIssuer} (TokenRequest). Authentication runs on the request's thread. Its
 * only mutable state is thread-safe caches of verified credentials.
 *
 * <p>Must not know: permissions, objects other than those that prove an identity. No other package knows JOSE.
 */
@NullMarked
package dev.keelson.orchestrator.authn;

import org.jspecify.annotations.NullMarked;

/**
 * Authentication with the ID tokens of OpenID Connect providers.
 *
 * <p>Start at {@link dev.keelson.orchestrator.authn.oidc.OidcTokens}. Each issuer has a worker that fetches its keys.
 *
 * <p>Must not know: flags, permissions, storage.
 */
@NullMarked
package dev.keelson.orchestrator.authn.oidc;

import org.jspecify.annotations.NullMarked;

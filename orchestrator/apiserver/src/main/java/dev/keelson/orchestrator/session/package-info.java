/**
 * Logging in to the console: one-time tickets, sessions, and the login through an OIDC provider.
 *
 * <p>Start at {@link dev.keelson.orchestrator.session.ConsoleLogin}. A session stands for the credential that created
 * it, which is verified again at every request. Sessions and tickets are in the store; request threads share the
 * classes, which are thread-safe.
 *
 * <p>Must not know: permissions, resources, what the console shows.
 */
@NullMarked
package dev.keelson.orchestrator.session;

import org.jspecify.annotations.NullMarked;

/**
 * Lets a program act as a service account, with tokens that it requests and renews.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.account.AccountTransport}, which holds the current token. It is
 * thread-safe.
 *
 * <p>Must not know: what the account is used for.
 */
@NullMarked
package dev.keelson.orchestrator.client.account;

import org.jspecify.annotations.NullMarked;

/**
 * Users and groups, and how certificates prove them to API servers and agents.
 *
 * <p>Start at {@link dev.keelson.orchestrator.user.ClientCertificates}. The only state is a thread-safe cache of
 * verified certificates.
 *
 * <p>Must not know: HTTP, tokens, permissions.
 */
@NullMarked
package dev.keelson.orchestrator.user;

import org.jspecify.annotations.NullMarked;

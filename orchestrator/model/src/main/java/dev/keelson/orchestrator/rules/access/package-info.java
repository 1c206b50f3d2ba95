/**
 * Validation of access control and API extensions: roles, bindings, certificates, webhooks, CRDs.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.access.AccessRules}. Authorization checks whether a user may grant
 * a role. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: the kinds of other packages.
 */
@NullMarked
package dev.keelson.orchestrator.rules.access;

import org.jspecify.annotations.NullMarked;

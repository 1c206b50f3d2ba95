/**
 * Validation of autoscalers, disruption budgets, priority classes, runtime classes and leases.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.policy.PolicyRules}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: the kinds of other packages.
 */
@NullMarked
package dev.keelson.orchestrator.rules.policy;

import org.jspecify.annotations.NullMarked;

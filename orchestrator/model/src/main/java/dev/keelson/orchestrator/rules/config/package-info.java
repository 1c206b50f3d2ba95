/**
 * Validation of cluster configuration: namespaces, nodes, config maps, secrets, accounts, limits, quotas.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.config.ConfigRules}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: the kinds of other packages.
 */
@NullMarked
package dev.keelson.orchestrator.rules.config;

import org.jspecify.annotations.NullMarked;

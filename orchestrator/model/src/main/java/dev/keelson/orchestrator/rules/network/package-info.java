/**
 * Validation of networking: services, endpoints, ingresses, network policies.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.network.NetworkRules}. Allocation checks whether an address or port
 * is available. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: the kinds of other packages.
 */
@NullMarked
package dev.keelson.orchestrator.rules.network;

import org.jspecify.annotations.NullMarked;

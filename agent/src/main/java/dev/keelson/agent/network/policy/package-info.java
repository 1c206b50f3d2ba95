/**
 * Network policies: enforces on each node which pods may communicate.
 *
 * <p>Start at {@link dev.keelson.agent.network.policy.NetworkPolicies}, which watches policies, pods and
 * namespaces; {@link dev.keelson.agent.network.policy.PolicyRules} computes the rules. A packet between two pods is
 * checked by the egress rules on the sender's node, and by the ingress rules on the receiver's. The worker "rules of
 * network policies" computes and writes the rules; watches only keep its input up to date.
 *
 * <p>Must not know: services. Their addresses have already been replaced by those of pods when a packet is checked.
 */
@NullMarked
package dev.keelson.agent.network.policy;

import org.jspecify.annotations.NullMarked;

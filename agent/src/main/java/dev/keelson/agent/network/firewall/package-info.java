/**
 * Represents nftables rules as values, and computes the transaction from one state to the next.
 *
 * <p>Start at {@link dev.keelson.agent.network.firewall.Tables}, which keeps tables in the desired state. A
 * {@link dev.keelson.agent.network.firewall.RuleSetBuilder} creates a
 * {@link dev.keelson.agent.network.firewall.RuleSet}, and {@link dev.keelson.agent.network.firewall.Transaction} writes
 * the difference. For tables with thousands of owners, {@link dev.keelson.agent.network.firewall.CombinedRules} finds
 * the difference without looking at all of them. Only these two classes remember what is applied.
 * {@link dev.keelson.agent.network.firewall.RuleSync} runs the worker that writes a component's rules and owns that
 * state, and {@link dev.keelson.agent.network.firewall.RuleBisector} finds the objects whose rules the kernel refuses.
 * {@link dev.keelson.agent.network.firewall.ChainStates} detects changes by other programs.
 *
 * <p>Must not know: what the rules are for.
 */
@NullMarked
package dev.keelson.agent.network.firewall;

import org.jspecify.annotations.NullMarked;

/**
 * One machine's side of an upgrade: what it reports, what it is ordered to do, and the handover to the package's
 * {@code lib/upgrade.sh}, which outlives the processes that it restarts. Shared by servers, witnesses and agents.
 *
 * <p>Start at {@link dev.keelson.orchestrator.upgrade.LocalUpgrades}. One worker follows an order; the script owns the
 * state on disk.
 *
 * <p>Must not know: the plan, other machines, or where packages come from.
 */
@NullMarked
package dev.keelson.orchestrator.upgrade;

import org.jspecify.annotations.NullMarked;

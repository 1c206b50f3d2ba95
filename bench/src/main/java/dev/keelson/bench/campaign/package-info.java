/**
 * The fault campaign: plays a plan of faults on three installed machines, and records what their users see.
 *
 * <p>Start at {@link dev.keelson.bench.campaign.Campaign}, which runs on the main thread and owns the machines and the
 * records. Each fault and observer has its own thread. The subpackages are {@code plan} (the faults to inject),
 * {@code record} (the observations) and {@code judge} (the rules).
 *
 * <p>Must not know: the rules, or how Keelson detects a fault.
 */
@NullMarked
package dev.keelson.bench.campaign;

import org.jspecify.annotations.NullMarked;

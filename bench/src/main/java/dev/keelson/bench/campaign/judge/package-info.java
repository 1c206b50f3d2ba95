/**
 * The rules of the fault campaign, as a pure function from records to violations. Start at {@link
 * dev.keelson.bench.campaign.judge.Judge}.
 *
 * <p>Must not know: what the cluster believes. Which paths worked follows from the injected faults alone.
 */
@NullMarked
package dev.keelson.bench.campaign.judge;

import org.jspecify.annotations.NullMarked;

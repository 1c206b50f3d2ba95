/**
 * Plans the steps of {@code keelson up} and {@code down} as pure functions of the settings and the observed state.
 * Start at {@link dev.keelson.localcluster.plan.UpPlan}.
 *
 * <p>Must not know: clocks, processes, sockets, or any file of the machine.
 */
@NullMarked
package dev.keelson.localcluster.plan;

import org.jspecify.annotations.NullMarked;

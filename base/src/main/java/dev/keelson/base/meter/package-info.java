/**
 * Histograms of durations, for metrics.
 *
 * <p>Start at {@link dev.keelson.base.meter.Timings}, which is thread-safe.
 *
 * <p>Must not know: what is measured.
 */
@NullMarked
package dev.keelson.base.meter;

import org.jspecify.annotations.NullMarked;

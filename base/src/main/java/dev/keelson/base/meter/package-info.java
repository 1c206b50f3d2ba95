/**
 * Histograms of durations, for metrics.
 *
 * <p>Enter at {@link dev.keelson.base.meter.Timings}. Any thread may count and read.
 *
 * <p>Must not know: what is measured.
 */
@NullMarked
package dev.keelson.base.meter;

import org.jspecify.annotations.NullMarked;

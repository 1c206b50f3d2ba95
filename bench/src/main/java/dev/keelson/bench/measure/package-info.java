/**
 * What a measurement is: a workload, the server it is sent to, the time it takes, and the figures that it gives.
 *
 * <p>Enter at {@link dev.keelson.bench.measure.Workload}. The threads of a run share its {@link
 * dev.keelson.bench.measure.Tally} and nothing else.
 *
 * <p>Must not know: what the load consists of.
 */
@NullMarked
package dev.keelson.bench.measure;

import org.jspecify.annotations.NullMarked;

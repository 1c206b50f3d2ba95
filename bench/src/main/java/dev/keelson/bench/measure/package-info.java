/**
 * The types of a measurement: its workload, target servers, duration and results.
 *
 * <p>Start at {@link dev.keelson.bench.measure.Workload}. The threads of a run share its
 * {@link dev.keelson.bench.measure.RunRecorder} and nothing else.
 *
 * <p>Must not know: what the load consists of.
 */
@NullMarked
package dev.keelson.bench.measure;

import org.jspecify.annotations.NullMarked;

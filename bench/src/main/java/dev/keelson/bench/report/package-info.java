/**
 * Formats the results for people and documents.
 *
 * <p>Start at {@link dev.keelson.bench.report.Comparison}. Only the main thread adds results.
 *
 * <p>Must not know: processes, connections, clocks.
 */
@NullMarked
package dev.keelson.bench.report;

import org.jspecify.annotations.NullMarked;

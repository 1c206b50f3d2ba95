/**
 * Formats the results for people and documents.
 *
 * <p>Enter at {@link dev.keelson.bench.report.Comparison}. Each comparison owns its figures.
 *
 * <p>Must not know: processes, connections, clocks.
 */
@NullMarked
package dev.keelson.bench.report;

import org.jspecify.annotations.NullMarked;

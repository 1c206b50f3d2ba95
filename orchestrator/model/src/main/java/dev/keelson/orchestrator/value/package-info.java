/**
 * Values with their own syntax: names, labels, quantities, times. Reads, writes, checks and compares them. Also the
 * JSON of records that programs exchange.
 *
 * <p>All public classes are thread-safe. Parsing throws {@link dev.keelson.orchestrator.value.InvalidValue}; checks
 * return Kubernetes' messages.
 *
 * <p>Must not know: objects, kinds, HTTP.
 */
@NullMarked
package dev.keelson.orchestrator.value;

import org.jspecify.annotations.NullMarked;

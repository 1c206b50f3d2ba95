/**
 * Values with their own syntax: names, labels, quantities, times. Reads, writes, checks and compares them. Also the
 * JSON of records that programs exchange.
 *
 * <p>The classes are independent of each other, and thread-safe. Parsing throws
 * {@link dev.keelson.orchestrator.value.InvalidValue}; checks return Kubernetes' messages.
 *
 * <p>Must not know: objects, kinds, HTTP.
 */
@NullMarked
package dev.keelson.orchestrator.value;

import org.jspecify.annotations.NullMarked;

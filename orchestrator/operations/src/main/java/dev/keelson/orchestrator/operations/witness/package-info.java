/**
 * What a witness does besides voting: it reports its state, and records where the servers are, for commands on its
 * machine. Each class names its threads. Must not know flags, or how the process starts.
 */
@NullMarked
package dev.keelson.orchestrator.operations.witness;

import org.jspecify.annotations.NullMarked;

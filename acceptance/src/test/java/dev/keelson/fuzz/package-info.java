/**
 * Fuzzes the parsers of all modules with Jazzer.
 *
 * <p>Start at {@link dev.keelson.fuzz.FuzzIT}; {@link dev.keelson.fuzz.Parser} lists the targets. Each target runs in a
 * process of its own, on one thread, and opens no socket. Must not know: what the programs do with parsed values.
 */
@NullMarked
package dev.keelson.fuzz;

import org.jspecify.annotations.NullMarked;

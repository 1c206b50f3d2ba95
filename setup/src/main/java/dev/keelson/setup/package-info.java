/**
 * The commands with which an operator sets up machines. Start at the package {@code install}. Each command runs on the
 * main thread of its own process.
 *
 * <p>Must not know: Raft and the store.
 */
@NullMarked
package dev.keelson.setup;

import org.jspecify.annotations.NullMarked;

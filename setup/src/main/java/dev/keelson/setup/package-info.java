/**
 * The commands with which an operator sets up machines.
 *
 * <p>Must not know: Raft and the store.
 */
@NullMarked
package dev.keelson.setup;

import org.jspecify.annotations.NullMarked;

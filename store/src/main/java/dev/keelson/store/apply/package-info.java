/**
 * Applies commands to the state.
 *
 * <p>Start at {@link dev.keelson.store.apply.CommandApplier}, which passes each command to the class for its kind. The
 * applying thread owns everything here. A {@link dev.keelson.store.apply.Draft} collects the changes of one log entry.
 * Every command is checked completely against the draft before it changes anything, so a refused command has no effect.
 *
 * <p>Must not know: clocks, random numbers, replication, listeners. The result depends on state and commands only.
 */
@NullMarked
package dev.keelson.store.apply;

import org.jspecify.annotations.NullMarked;

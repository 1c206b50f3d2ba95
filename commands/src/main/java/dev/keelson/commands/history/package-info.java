/**
 * The command {@code keelson history}. It is here because it works on the local cluster or on an installed one, whose
 * modules do not know each other. No state.
 *
 * <p>Must not know: how the history is stored.
 */
@NullMarked
package dev.keelson.commands.history;

import org.jspecify.annotations.NullMarked;

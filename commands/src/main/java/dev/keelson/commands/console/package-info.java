/**
 * The command {@code keelson console}. It is here because it works on the local cluster or on an installed one, whose
 * modules do not know each other. No state.
 *
 * <p>Must not know: how sessions are stored, what the console shows.
 */
@NullMarked
package dev.keelson.commands.console;

import org.jspecify.annotations.NullMarked;

/**
 * The command {@code keelson history}. It is in this module because it supports both the local cluster and an installed
 * one, whose modules are independent. Start at {@link HistoryCommand}. Runs on the main thread.
 *
 * <p>Must not know: how the history is stored.
 */
@NullMarked
package dev.keelson.commands.history;

import org.jspecify.annotations.NullMarked;

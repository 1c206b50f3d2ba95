/**
 * The command {@code keelson console}. It is in this module because it supports both the local cluster and an installed
 * one, whose modules are independent. Runs on the main thread.
 *
 * <p>Must not know: how sessions are stored, what the console shows.
 */
@NullMarked
package dev.keelson.commands.console;

import org.jspecify.annotations.NullMarked;

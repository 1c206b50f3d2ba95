/**
 * The command {@code keelson addons}. It is in this module because it supports both the local cluster and an installed
 * one, whose modules are independent. Runs on the main thread.
 *
 * <p>Must not know: the objects of an add-on.
 */
@NullMarked
package dev.keelson.commands.addons;

import org.jspecify.annotations.NullMarked;

/**
 * The command {@code keelson addons}. It is here because it works on the local cluster or on an installed one, whose
 * modules do not know each other. No state.
 *
 * <p>Must not know: the objects of an add-on.
 */
@NullMarked
package dev.keelson.commands.addons;

import org.jspecify.annotations.NullMarked;

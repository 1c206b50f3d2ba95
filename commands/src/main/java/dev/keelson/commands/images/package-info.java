/**
 * The command {@code keelson images}. It is here because it works on the local cluster or on a machine that was set up
 * by {@code keelson init} or {@code join}, whose modules do not know each other. No state.
 *
 * <p>Must not know: the formats of archives and registries.
 */
@NullMarked
package dev.keelson.commands.images;

import org.jspecify.annotations.NullMarked;

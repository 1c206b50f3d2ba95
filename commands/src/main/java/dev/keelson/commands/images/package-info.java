/**
 * The command {@code keelson images}. It is in this module because it supports both the local cluster and an installed
 * one, whose modules are independent. Start at {@link ImagesCommand}. Runs on the main thread.
 *
 * <p>Must not know: the formats of archives and registries.
 */
@NullMarked
package dev.keelson.commands.images;

import org.jspecify.annotations.NullMarked;

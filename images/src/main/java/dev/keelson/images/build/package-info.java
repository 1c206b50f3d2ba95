/**
 * Builds images reproducibly from files of this machine. A builder belongs to one thread.
 *
 * <p>Must not know: archives, registries and particular images.
 */
@NullMarked
package dev.keelson.images.build;

import org.jspecify.annotations.NullMarked;

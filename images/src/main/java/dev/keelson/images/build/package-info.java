/**
 * Builds images reproducibly from files of this machine. Start at {@link dev.keelson.images.build.RootDirectory}.
 * Everything runs on the caller's thread.
 *
 * <p>Must not know: archives, registries and particular images.
 */
@NullMarked
package dev.keelson.images.build;

import org.jspecify.annotations.NullMarked;

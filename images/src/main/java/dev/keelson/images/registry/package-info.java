/**
 * The storage format of docker-registry, and a read-only registry that serves it. Writers lock the storage.
 *
 * <p>Must not know: archives, nodes and clusters.
 */
@NullMarked
package dev.keelson.images.registry;

import org.jspecify.annotations.NullMarked;

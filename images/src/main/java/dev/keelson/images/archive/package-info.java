/**
 * Reads and writes image archives: the OCI layout, and the format of {@code docker save}.
 *
 * <p>Must not know: registries, nodes and clusters.
 */
@NullMarked
package dev.keelson.images.archive;

import org.jspecify.annotations.NullMarked;

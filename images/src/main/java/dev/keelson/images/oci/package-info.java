/**
 * The parts of an OCI image: names, blobs and manifests. All values are immutable.
 *
 * <p>Must not know: where images come from, and where they go.
 */
@NullMarked
package dev.keelson.images.oci;

import org.jspecify.annotations.NullMarked;

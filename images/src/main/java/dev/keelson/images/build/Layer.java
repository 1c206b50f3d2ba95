package dev.keelson.images.build;

import dev.keelson.images.oci.Blob;

/**
 * A compressed layer.
 *
 * @param diffId the digest of its uncompressed content
 */
public record Layer(Blob blob, String diffId) {}

package dev.keelson.images.build;

import dev.keelson.images.oci.Blob;

/** A compressed layer; {@code diffId} is the digest of its uncompressed content. */
public record Layer(Blob blob, String diffId) {}
